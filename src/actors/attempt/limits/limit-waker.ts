/**
 * Wakes the jobs for which a named limit has found units, and removes the entries of jobs that no longer wait. All of it
 * may be lost or repeated: the store lists an entry again until its job returns, and the reaper replaces a lost timer.
 */
import type { LimitLeave, LimitNotice, LimitTicket, Reply, StoredJob } from '../../../backends/protocol/index.ts'
import { GROUP_FLAGS, parseEntry } from '../../../backends/shared/limit-record.ts'
import type { TimerHandle } from '../../../core/clock.ts'
import { toFailure } from '../../../core/failure.ts'
import { isTerminal } from '../../../core/job.ts'
import { caughtCode } from '../../../core/telemetry.ts'
import type { ActorServices } from '../../kernel/backend-actor.ts'
import { WITHOUT_VALUES } from '../../kernel/job-reads.ts'
import type { LimitWatch } from './limit-watch.ts'
import { readStoredWait } from './stored-wait.ts'

/** A job can be woken before the ack that suspends it. That ack has usually arrived after this time. */
const ACK_MS = 200
const TIMER_MS_MAX = 86_400_000

type Changed = Reply<'limit.change'>

interface Waiter {
  readonly status: LimitNotice[0]
  readonly ticket: LimitTicket
  /** Empty for a caller that watches the record itself. */
  readonly job: string
}

const toWaiter = ([status, entry]: LimitNotice): Waiter => ({ status, ...parseEntry(entry) })

/** A mistake is harmless, because a job that runs presents its ticket and gets its place back. */
function hasStoppedWaiting({ status, ticket }: Waiter, job: StoredJob | null): boolean {
  if (job === null || isTerminal(job.state) || job.state === 'retry_wait') return true
  // A later run may be on its way to the take.
  if (job.leaseEpoch !== ticket.epoch && (job.state !== 'running' || status === 'late')) return true
  return status === 'stuck'
}

/** An urgent take may follow a call that every run repeats, so its job runs only when it has units. */
const shouldRun = ({ job, status, ticket }: Waiter): boolean =>
  job !== '' && status !== 'front' && (status !== 'idle' || (ticket.group & GROUP_FLAGS.urgent) === 0)

export class LimitWaker {
  promotedCount = 0
  readonly #running = new Set<Promise<void>>()
  /** The jobs that were woken before their ack. */
  readonly #early = new Set<readonly Waiter[]>()
  readonly #timers = new Map<string, { readonly handle: TimerHandle; readonly dueAt: number; readonly setAt: number }>()
  readonly #overdue = new Set<string>()
  #isClosed = false

  constructor(
    private readonly services: ActorServices,
    private readonly watch: LimitWatch,
  ) {}

  /** Never rejects. */
  onReply(id: string, reply: Changed | Promise<Changed>): Promise<void> {
    return this.#track(this.#follow(id, reply))
  }

  /** After a cancellation, an urgent waiter also gets an earlier time if its job has made no call between its takes. */
  onCancelled({ notices }: Changed): void {
    for (const waiter of notices.map(toWaiter))
      if (waiter.status === 'idle' && waiter.job !== '' && !shouldRun(waiter))
        void this.#track(this.#promoteIfRefunded(waiter).catch(() => undefined))
  }

  async #promoteIfRefunded(waiter: Waiter): Promise<void> {
    const wait = await readStoredWait(this.services.backend, waiter.job, waiter.ticket.epoch)
    if (wait?.hasRefundedGrants) await this.#promote([waiter])
  }

  /** Completes the wake-ups that have begun, because the process may be frozen or closed next. Never rejects. */
  async flush(): Promise<void> {
    await Promise.all(this.#running)
    await Promise.all([...this.#running, ...[...this.#early].map((early) => this.#promoteAgain(early))])
  }

  #track(task: Promise<void>): Promise<void> {
    this.#running.add(task)
    return task.finally(() => this.#running.delete(task))
  }

  async #follow(id: string, first: Changed | Promise<Changed>): Promise<void> {
    try {
      let leaves: readonly LimitLeave[] = []
      for (let reply = await first; !this.#isClosed; reply = await this.#call(id, leaves)) {
        this.#setTimer(id, reply)
        leaves = await this.#visit(
          id,
          reply.notices,
          leaves.some(({ job }) => job === ''),
        )
        if (leaves.length === 0) return
      }
    } catch (error) {
      if (this.#isClosed) return
      const failure = toFailure(error)
      const fields = { code: caughtCode(failure), err: failure.message, limit: id }
      this.services.warn(fields, 'could not wake the waiters of a named limit. Maintenance will try again')
    }
  }

  /** Makes the calls that the timers of other processes have missed. Never rejects. */
  async catchUp(ids: readonly string[]): Promise<void> {
    const added = ids.filter((id) => !this.#overdue.has(id))
    for (const id of added) this.#overdue.add(id)
    for (const id of added) {
      await this.#tick(id)
      this.#overdue.delete(id)
    }
  }

  #tick(id: string): Promise<void> {
    return this.onReply(id, this.#call(id, []))
  }

  #call(id: string, changes: readonly LimitLeave[]): Promise<Changed> {
    return this.services.backend.ask('limit.change', { id, windows: [], changes })
  }

  /** Only the process that has moved the time has a timer, so the calls do not grow with the fleet. */
  #setTimer(id: string, { due }: Changed): void {
    const [{ timers }, current] = [this.services, this.#timers.get(id)]
    if (due !== undefined && current !== undefined && due.at - due.inMs < current.setAt) return
    timers.clear(current?.handle ?? null)
    this.#timers.delete(id)
    if (due === undefined || (due.movedByMs === 0 && due.at !== current?.dueAt)) return
    // A timer can fire up to a millisecond early, which would cost another call.
    const handle = timers.set(() => void this.#tick(id), Math.min(due.inMs + 1, TIMER_MS_MAX), true)
    this.#timers.set(id, { handle, dueAt: due.at, setAt: due.at - due.inMs })
  }

  /**
   * Returns the entries to remove. A caller without a job cannot be checked, so after one has vanished, the next are
   * removed too. Those that still watch the record then join again.
   */
  async #visit(id: string, notices: readonly LimitNotice[], hasLostCaller: boolean): Promise<readonly LimitLeave[]> {
    const { backend, timers } = this.services
    const waiters = notices
      .map(toWaiter)
      .filter(({ status, ticket }) => !this.watch.notify(id, ticket, status !== 'front' && status !== 'idle'))
    const gone = waiters.filter(
      ({ job, status }) => job === '' && (hasLostCaller || status === 'late' || status === 'stuck'),
    )
    const promoted = await this.#promote(waiters.filter(shouldRun))
    const others = waiters.filter(({ job }) => job !== '' && !promoted.has(job))
    if (others.length > 0) {
      const { jobs } = await backend.ask('job.get', { ids: others.map(({ job }) => job), ...WITHOUT_VALUES })
      gone.push(...others.filter((waiter, index) => hasStoppedWaiting(waiter, jobs[index] ?? null)))
      const early = others.filter(
        (waiter, index) =>
          waiter.status === 'woken' && jobs[index]?.leaseEpoch === waiter.ticket.epoch && !gone.includes(waiter),
      )
      if (early.length > 0) {
        this.#early.add(early)
        timers.set(() => void this.#track(this.#promoteAgain(early)), ACK_MS, true)
      }
    }
    return gone.map(({ ticket, job }) => ({ kind: 'leave', ticket, job, isGone: true }))
  }

  async #promoteAgain(early: readonly Waiter[]): Promise<void> {
    if (this.#early.delete(early)) await this.#promote(early).catch(() => null)
  }

  async #promote(waiters: readonly Waiter[]): Promise<ReadonlySet<string>> {
    if (waiters.length === 0) return new Set()
    const [ids, releasedBy] = [waiters.map(({ job }) => job), waiters.map(({ ticket }) => ticket.epoch)]
    const { outcomes } = await this.services.backend.ask('job.promote', { ids, releasedBy })
    const promoted = new Set(ids.filter((_, index) => outcomes[index] === 'promoted'))
    this.promotedCount += promoted.size
    return promoted
  }

  close(): void {
    this.#isClosed = true
    for (const { handle } of this.#timers.values()) this.services.timers.clear(handle)
  }
}
