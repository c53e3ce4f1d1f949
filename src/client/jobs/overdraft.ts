/**
 * Lets handlers add a little work to a store that has used its reserve, because a backlog of pipelines or callers drains
 * in no other way. This client may have a fixed amount of such jobs unfinished. Each job type has its own amount, so the
 * last level of a workflow always gets its turn, and a job type that keeps adding itself stops. Finished jobs
 * keep their memory too, so no further workflow starts once they have taken the store to its ceiling.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates } from '../../actors/kernel/store-reads.ts'
import { type Reply, type Request, SMALL_WRITE_BYTES, type WhenFull } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { Caller, JobDefinition, JobId, Payload } from '../../core/job.ts'

/** About what a store needs for a job or an event without its value. */
const RECORD_BYTES = 1_024
const BYTES_PER_TYPE = 256 * 1_024
/** The last call may exceed the amount, or a large call would never get its turn. */
const CALL_BYTES_MAX = 2 * 1_024 * 1_024

interface Debt {
  readonly bytes: number
  /** The debt ends with this job. Null until the store has replied. */
  lastId: JobId | null
  /** A run's first small job only takes the place of its caller, so the debt also ends when that job completes. */
  readonly replacedId: JobId | null
  isCounted: boolean
}

const isOrdered = ({ sequence, keyHash, deduplication }: JobDefinition): boolean =>
  sequence !== undefined || keyHash !== undefined || deduplication?.kind === 'debounce'

const postponement = (message: string): HoldfastError =>
  new HoldfastError('STORE_FULL', message, { details: { outcome: 'notDone', reserve: 'used', isNewWorkflow: true } })

export class Overdraft {
  readonly #debtsByType = new Map<string, Set<Debt>>()
  readonly #replacedCallers = new WeakSet<Caller>()
  readonly #eventBytes = new WeakMap<Caller, number>()
  #refreshing: Promise<void> | null = null

  constructor(private readonly backend: BackendActor) {}

  /** Events never finish, so each run has a small amount for them. */
  ruleForEvent(caller: Caller, payload: Payload): WhenFull {
    const bytes = (this.#eventBytes.get(caller) ?? 0) + payload.length + RECORD_BYTES
    this.#eventBytes.set(caller, bytes)
    return bytes <= SMALL_WRITE_BYTES ? 'always' : 'reserve'
  }

  /** Rejects with STORE_FULL if the first call for sub-jobs of the job `callerId` must wait. Writes nothing. */
  async admitWorkflow(callerId: JobId, { type, queue }: Pick<JobDefinition, 'type' | 'queue'>): Promise<void> {
    const { overrun } = await this.backend.ask('store.health', { overrunOf: queue })
    if (overrun == null) return
    // A postponed job blocks its partition, where the sub-job of a started workflow may be next.
    if (overrun.ceilingMessage !== null && !(await this.#isTopic(queueOf(callerId))))
      throw postponement(overrun.ceilingMessage)
    await this.#refreshOnce()
    if (this.#isUsedUp(type))
      throw postponement(`Redis is beyond maxmemory, so new workflows wait until earlier ${type} jobs have finished`)
  }

  async #isTopic(queue: string): Promise<boolean> {
    const { topics } = await this.backend.ask('topic.describe', { changes: [], backlogs: [] })
    return topics.some(({ topic }) => topic === queue)
  }

  /**
   * Enqueues jobs of one type. `caller` is set for `ctx.enqueue`, and absent for sub-jobs. `admit` is awaited before the
   * jobs go beyond the reserve.
   */
  enqueue(
    request: Request<'job.enqueue'>,
    caller?: Caller,
    admit?: () => Promise<void> | null,
  ): Promise<Reply<'job.enqueue'>> {
    return this.backend.ask('job.enqueue', { ...request, whenFull: 'reserve' }).catch(async (error: HoldfastError) => {
      if (error.details?.reserve === undefined) throw error
      // Unlike sub-jobs, these have left the order of their calls, so a later call could overtake the second try.
      if (caller !== undefined && request.jobs.some(isOrdered)) throw error
      await admit?.()
      return this.#borrow(request.jobs, caller, error)
    })
  }

  async #borrow(
    jobs: readonly JobDefinition[],
    caller: Caller | undefined,
    refusal: HoldfastError,
  ): Promise<Reply<'job.enqueue'>> {
    const { type, id } = jobs.at(-1) as JobDefinition
    const bytes = jobs.reduce((sum, { payload }) => sum + payload.length + RECORD_BYTES, 0)
    if (bytes > CALL_BYTES_MAX) throw refusal
    await this.#refreshOnce()
    if (this.#isUsedUp(type)) throw refusal
    const debts = this.#debtsByType.get(type) ?? new Set()
    const replacedId = caller !== undefined && jobs.length === 1 && this.#tryReplace(caller, bytes) ? caller.id : null
    const debt: Debt = { bytes, lastId: null, replacedId, isCounted: replacedId === null }
    this.#debtsByType.set(type, debts.add(debt))
    try {
      return await this.backend.ask('job.enqueue', { jobs, resend: true, whenFull: 'always' })
    } finally {
      debt.lastId = id
    }
  }

  #isUsedUp(type: string): boolean {
    const debts = [...(this.#debtsByType.get(type) ?? [])]
    return debts.reduce((sum, debt) => sum + (debt.isCounted ? debt.bytes : 0), 0) >= BYTES_PER_TYPE
  }

  #refreshOnce(): Promise<void> {
    this.#refreshing ??= this.#refresh().finally(() => {
      this.#refreshing = null
    })
    return this.#refreshing
  }

  #tryReplace(caller: Caller, bytes: number): boolean {
    if (this.#replacedCallers.has(caller) || bytes > caller.payload.length + SMALL_WRITE_BYTES) return false
    this.#replacedCallers.add(caller)
    return true
  }

  /** A dead letter keeps its memory, so it does not end a debt. */
  async #refresh(): Promise<void> {
    for (const debts of this.#debtsByType.values()) {
      const stored = [...debts].filter(({ lastId }) => lastId !== null)
      const idsOf = ({ lastId, replacedId }: Debt): JobId[] => [lastId, replacedId].filter((id) => id !== null)
      const states = await readStates(stored.flatMap(idsOf), this.backend)
      const isOver = (id: JobId): boolean => ['completed', 'cancelled'].includes(states.get(id) ?? 'completed')
      for (const debt of stored) {
        if (idsOf(debt).some(isOver)) debts.delete(debt)
        debt.isCounted = debt.replacedId === null || states.get(debt.replacedId) !== 'running'
      }
    }
  }
}
