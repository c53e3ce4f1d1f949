/** Finds the recent dead letters that were not replayed, and the machines that a dead letter has left stuck. */

import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { newestReplayId, readReplays } from '../../actors/kernel/replay-reads.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import { ANY_WRITER } from '../../backends/protocol/index.ts'
import { isTerminal, type JobId, type JobRecord } from '../../core/job.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import { parseHeader } from '../../rules/entities/header.ts'
import { MACHINE_MESSAGES } from '../../rules/entities/machine-state.ts'
import { formatNumber, listNames, pluralize } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'

/** A stuck machine is reported at any age. */
const RECENT_HOURS = 24
const HOUR_MS = 3_600_000
const STATES_PER_READ = 500
/** An entity is read with its state, which can be large. */
const ENTITIES_PER_READ = 20
const TYPES_SHOWN = 3
/** These limits bound the memory of a tally. */
const TYPES_MAX = 100
const KEYS_MAX = 1_000

export interface UnresolvedDeadLetter {
  readonly job: JobRecord
  /** True if a machine still waits for the timer or the result that this job carried. */
  readonly blocksMachine: boolean
}

const isMachineWakeUp = ({ entity }: JobRecord): boolean =>
  entity?.message === MACHINE_MESSAGES.timer || entity?.message === MACHINE_MESSAGES.result

/** Selects the dead letters that need attention. A dead caller represents its sub-jobs, because its replay repeats them. */
export async function readUnresolved(
  deadLetters: readonly JobRecord[],
  backend: BackendActor,
  nowMs: number,
): Promise<readonly UnresolvedDeadLetter[]> {
  const isRecent = (job: JobRecord): boolean => nowMs - (job.finishedAt ?? job.updatedAt) < RECENT_HOURS * HOUR_MS
  const candidates = deadLetters.filter((job) => isRecent(job) || isMachineWakeUp(job))
  if (candidates.length === 0) return []
  const replays = await readReplays(
    candidates.filter(({ replayed }) => replayed),
    backend,
  )
  const ids = candidates.flatMap((job) => [newestReplayId(job, replays), ...(job.invokedBy ? [job.invokedBy] : [])])
  const states = await readStates(ids, backend, STATES_PER_READ)
  const awaited = await readAwaited(candidates.filter(isMachineWakeUp), backend)
  return candidates.flatMap((job): readonly UnresolvedDeadLetter[] => {
    const replay = states.get(newestReplayId(job, replays)) ?? null
    if (awaited.has(job.id) && (replay === null || isTerminal(replay))) return [{ job, blocksMachine: true }]
    const hasDeadCaller = job.invokedBy !== undefined && states.get(job.invokedBy) === 'dlq'
    // Cancelling a dead letter resolves it, but cancelling its replay leaves the work undone.
    const isResolved = job.cancelled === true || (replay === null ? job.replayed === true : replay !== 'cancelled')
    return isRecent(job) && !isResolved && !hasDeadCaller ? [{ job, blocksMachine: false }] : []
  })
}

/** An instance lists a timer or task until it has handled the message or left the state. */
async function readAwaited(jobs: readonly JobRecord[], backend: BackendActor): Promise<ReadonlySet<JobId>> {
  const awaited = new Set<JobId>()
  for (const chunk of chunksOf(jobs, () => 1, { size: ENTITIES_PER_READ })) {
    const queries = chunk.map(({ queue, type, entity }) => ({
      queue,
      name: type,
      key: entity?.key ?? '',
      unlessWrittenBy: ANY_WRITER,
    }))
    const { entities } = await backend.ask('entity.get', { queries })
    for (const [index, { id, entity }] of chunk.entries()) {
      const stored = entities[index]
      if (stored == null) continue
      const { timers, tasks = [] } = parseHeader(stored.header)
      const sender = entity?.timer ?? entity?.task
      if ([...timers, ...tasks].some((pending) => pending.id === sender?.id)) awaited.add(id)
    }
  }
  return awaited
}

/** Sums unresolved dead letters, page by page. Its findings contain no keys or error messages, so they need no redaction. */
export class DeadLetterTally {
  readonly #countsByQueue = new Map<string, Map<string, number>>()
  readonly #machines = new Map<string, { readonly sample: JobRecord; readonly keys: Set<string | undefined> }>()

  add({ job, blocksMachine }: UnresolvedDeadLetter): void {
    const { queue, type, entity } = job
    if (blocksMachine) {
      const id = JSON.stringify([queue, type, entity?.message])
      const machine = this.#machines.get(id) ?? { sample: job, keys: new Set() }
      if (machine.keys.size < KEYS_MAX) machine.keys.add(entity?.key)
      this.#machines.set(id, machine)
      return
    }
    const counts = this.#countsByQueue.get(queue) ?? new Map<string, number>()
    const name = counts.has(type) || counts.size < TYPES_MAX ? type : 'other'
    this.#countsByQueue.set(queue, counts.set(name, (counts.get(name) ?? 0) + 1))
  }

  /** `isComplete` is false if some dead letters have not been read. */
  findings(isComplete: boolean): readonly Finding[] {
    const atLeast = (isExact: boolean): string => (isExact ? '' : 'at least ')
    const stuck = [...this.#machines.values()].map(({ sample: { id, queue, type, entity }, keys: { size } }) => {
      const instances = `${atLeast(isComplete && size < KEYS_MAX)}${pluralize(size, 'instance')} of the machine ${type}`
      const message = entity?.timer === undefined ? "a promise's result" : 'a timer'
      const text = `${instances} ${size === 1 ? 'is' : 'are'} stuck, because ${message} was dead-lettered`
      return { ...finding('machine_stuck', 'bad', text, queue), jobId: id }
    })
    const dead = [...this.#countsByQueue].map(([queue, counts]) => {
      const byCount = [...counts].sort((a, b) => b[1] - a[1] || a[0].localeCompare(b[0]))
      const jobs = byCount.map(([type, count]) => `${formatNumber(count)} ${type} ${count === 1 ? 'job' : 'jobs'}`)
      const text = `${atLeast(isComplete)}${listNames(jobs, ', ', TYPES_SHOWN)} dead-lettered in the last ${RECENT_HOURS} h`
      return finding('dead_letters', 'warn', text, queue)
    })
    return [...stuck, ...dead]
  }
}
