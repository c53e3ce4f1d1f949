/** Checks the guarantees of `debounce` against the ledger that `debouncer.mjs` writes. Times are line numbers. */
import { readFileSync } from 'node:fs'

interface Trigger {
  readonly sentAt: number
  acceptedAt: number
}

interface Job {
  readonly id: string
  readonly firstStartAt: number
  /** The epoch, input and end of the newest attempt. Only that attempt can have completed the job. */
  epoch: number
  trigger: string
  endAt: number
}

interface KeyHistory {
  readonly triggers: Map<string, Trigger>
  /** In the order of their first start. */
  readonly jobs: Map<string, Job>
}

export interface DebounceReport {
  readonly violations: readonly string[]
  readonly keys: number
  readonly accepted: number
  readonly jobs: number
  /** The number of attempts that started and never ended. */
  readonly interrupted: number
  /** The number of triggers that were sent while a job of their key was running. */
  readonly duringRun: number
}

const NOT_YET = Number.POSITIVE_INFINITY

function recordLine({ triggers, jobs }: KeyHistory, words: readonly string[], at: number): void {
  const [event, , trigger = '', id = '', epochText] = words
  const epoch = Number(epochText)
  if (event === 'sent') triggers.set(trigger, { sentAt: at, acceptedAt: NOT_YET })
  else if (event === 'accepted') (triggers.get(trigger) as Trigger).acceptedAt = at
  else {
    const job = jobs.get(id) ?? { id, firstStartAt: at, epoch, trigger, endAt: NOT_YET }
    jobs.set(id, job)
    if (epoch >= job.epoch) Object.assign(job, { epoch, trigger, endAt: event === 'end' ? at : NOT_YET })
  }
}

/** Concurrent triggers have no order. One is older than another only if it was accepted before the other was sent. */
function violationsOf(key: string, history: KeyHistory): readonly string[] {
  const found: string[] = []
  const jobs = [...history.jobs.values()]
  const triggerOf = (job: Job): Trigger => history.triggers.get(job.trigger) as Trigger
  jobs.forEach((job, index) => {
    const before = jobs[index - 1]
    if (before === undefined) return
    if (before.endAt > job.firstStartAt) found.push(`key ${key}: ${job.id} started before ${before.id} ended`)
    if (triggerOf(job).acceptedAt < triggerOf(before).sentAt)
      found.push(`key ${key}: ${job.trigger} ran after the newer ${before.trigger}`)
  })
  const last = jobs.at(-1)
  if (last === undefined || last.endAt === NOT_YET) return [...found, `key ${key}: its last job did not run to its end`]
  const lost = [...history.triggers].find(([, { sentAt }]) => sentAt > triggerOf(last).acceptedAt)
  return lost === undefined ? found : [...found, `key ${key}: ${last.trigger} ran last, but ${lost[0]} is newer`]
}

const countDuringRun = ({ triggers, jobs }: KeyHistory): number => {
  const runs = [...jobs.values()]
  return [...triggers.values()].filter(({ sentAt }) =>
    runs.some((job) => job.firstStartAt < sentAt && sentAt < job.endAt),
  ).length
}

export function checkLedger(path: string): DebounceReport {
  const histories = new Map<string, KeyHistory>()
  const counts = new Map<string, number>()
  for (const [at, line] of readFileSync(path, 'utf8').trimEnd().split('\n').entries()) {
    const words = line.split(' ')
    const [event = '', key = ''] = words
    const history = histories.get(key) ?? { triggers: new Map(), jobs: new Map() }
    histories.set(key, history)
    counts.set(event, (counts.get(event) ?? 0) + 1)
    recordLine(history, words, at)
  }
  const sum = (count: (history: KeyHistory) => number): number =>
    [...histories.values()].reduce((total, history) => total + count(history), 0)
  return {
    violations: [...histories].flatMap(([key, history]) => violationsOf(key, history)),
    keys: histories.size,
    accepted: counts.get('accepted') ?? 0,
    jobs: sum(({ jobs }) => jobs.size),
    interrupted: (counts.get('start') ?? 0) - (counts.get('end') ?? 0),
    duringRun: sum(countDuringRun),
  }
}
