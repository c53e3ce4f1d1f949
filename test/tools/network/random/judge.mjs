// Judges a run with the stress checker and the feature rules.
//
// A failover that may lose writes has a window: from just before its start until the clients must have left the old
// primary. In a split brain, it ends early for the processes that cannot reach that server. The store may have forgotten
// any enqueue or attempt that overlaps the window of its process. Those records are removed and counted, and every rule
// applies to the rest.
//
// A caller or a message whose life overlaps the window is *exposed*: the store may keep one of its writes and lose
// another. In a Cluster, only one primary forgets, so a receiver can also differ from its sender.
import { applyRules, check, repeats } from '../../stress/checker.mjs'
import { KINDS } from '../../stress/workload.mjs'
import { FEATURE_RULES } from './feature-rules.mjs'
import { ORDER_RULES } from './order-rules.mjs'

const BACKLOG_KINDS = ['plain', ...KINDS]
const PRODUCED_QUEUES = [...BACKLOG_KINDS, 'workflow', 'caller', 'booking', 'cart', 'order']

function checkBacklog({ survivors, strays, runs, acks, takes, mayBeForgotten }) {
  const backlog = survivors.filter(({ kind }) => BACKLOG_KINDS.includes(kind))
  const stored = []
  for (const { number, job } of backlog)
    if (job !== undefined) stored[number] = { state: job.state, epoch: job.leaseEpoch, startedAt: job.startedAt }
  const numbers = backlog.map(({ number }) => number)
  const isRemembered = (record) => record.epoch === stored[record.number]?.epoch || !mayBeForgotten(record)
  const [keptRuns, keptAcks, keptTakes] = [runs, acks, takes].map((records) => records.filter(isRemembered))
  return check({ numbers, stored, strays, runs: keptRuns, acks: keptAcks, takes: keptTakes })
}

/** The accepted jobs have the case's clock, and the stored jobs have the store's. */
const lifeOf = ({ from, to, job }) => ({ from, to: to + (job ? job.finishedAt - job.createdAt : 0) })

/** `window` is null if the run may lose nothing. Its `cutOff` has the processes for which it ends early, and that time. */
export function overlaps(window, { from, to, pid }) {
  if (window === null) return false
  return to >= window.from && from <= (window.cutOff?.pids.includes(pid) ? window.cutOff.at : window.to)
}

export function judge(records, window) {
  const mayBeForgotten = (record) => overlaps(window, record)
  const jobsById = new Map(records.jobs.map((job) => [job.id, job]))
  const accepted = records.accepted.map((each) => ({ ...each, job: jobsById.get(each.id) }))
  const survivors = accepted.filter((each) => each.job !== undefined || !mayBeForgotten(each))
  const acceptedIds = new Set(accepted.map(({ id }) => id))
  const strays = records.jobs
    .filter((job) => PRODUCED_QUEUES.includes(job.queue) && (!acceptedIds.has(job.id) || jobsById.get(job.id) !== job))
    .map(({ id }) => id)
  const exposed = accepted.filter((each) => mayBeForgotten(lifeOf(each)))
  const failedCallers = exposed.filter(({ job }) => job?.state === 'dlq' && job.lastFailure.code === 'INVOKE_FAILED')
  const lost = accepted.filter(({ job }) => job === undefined)
  const facts = {
    ...records,
    survivors,
    strays,
    lost,
    exposed,
    failedCallers,
    mayBeForgotten,
    isSharded: window?.isSharded,
  }
  return {
    broken: [...checkBacklog(facts), ...applyRules([...FEATURE_RULES, ...ORDER_RULES], facts)],
    accepted: accepted.length,
    lost: lost.length,
    failedCallers: failedCallers.length,
    repeatedJobs: [...repeats(records.acks)].length,
    repeatedTicks: [...repeats(records.ticks)].length,
  }
}
