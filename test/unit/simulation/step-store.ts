/** A simulated store that checks every message and handler report against the step invariants. */
import { decodeValue } from '#dist/src/backends/codec.js'
import type { JobSteps, LeaseRef, MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import type { JobContext } from '#dist/src/definitions/job-context.js'
import { headOf, toRecords } from '#dist/src/rules/steps/checkpoint.js'
import { SimulatedStore } from './faulty-backend.ts'

export class StepStore extends SimulatedStore {
  readonly violations = new Set<string>()
  readonly ids = new Set<string>()
  /** The signal values of each job, in arrival order. */
  readonly accepted = new Map<string, Set<unknown>>()
  readonly outputs = new Map<string, unknown>()
  readonly #tokens = new Map<string, string>()
  readonly #awaits = new Map<string, readonly string[]>()

  override execute<T extends MessageType>(
    type: T,
    request: Request<T>,
    from: { origin: string; copy: number },
  ): Reply<T> {
    const { updates = [], acks = [] } = request as Partial<Request<'job.update'> & Request<'job.ackAndClaim'>>
    const before = [...updates, ...acks].map(({ id }) => ({
      id,
      count: this.stepsOf(id)?.steps.length,
      holder: this.#holderOf(id),
    }))
    for (const each of acks.filter(({ id, token }: LeaseRef) => this.#holderOf(id) === token)) {
      if (each.kind === 'wait') this.#awaits.set(each.id, each.awaits)
      if (each.kind === 'complete') this.outputs.set(each.id, decodeValue(each.output ?? ''))
    }
    const reply = super.execute(type, request, from)
    for (const { id, count, holder } of before) {
      const written = this.stepsOf(id)?.steps.slice(count) ?? []
      if (written.some((step) => !holder?.startsWith(`${headOf(step).leaseEpoch}:`)))
        this.violations.add(`${id}: a record was written without the lease`)
    }
    this.#note(type, request, reply)
    return reply
  }

  #note(type: MessageType, request: unknown, reply: unknown): void {
    if (type === 'job.enqueue') for (const { id } of (request as Request<'job.enqueue'>).jobs) this.ids.add(id)
    if (type === 'job.ackAndClaim')
      for (const { id, token } of (reply as Reply<'job.ackAndClaim'>).claimResults.flatMap(({ jobs }) => jobs))
        this.#tokens.set(id, token)
    if (type !== 'job.signal') return
    const { outcomes } = reply as Reply<'job.signal'>
    const taken = (request as Request<'job.signal'>).signals.filter(
      (_, index) => outcomes[index] !== 'already_terminal',
    )
    for (const { id, value } of taken)
      this.accepted.set(id, (this.accepted.get(id) ?? new Set()).add(decodeValue(value)))
  }

  #holderOf(id: string): string | undefined {
    return this.read('job.states', { ids: [id] }).states[0] === 'running' ? this.#tokens.get(id) : undefined
  }

  stepsOf(id: string): JobSteps | null {
    return this.read('job.steps', { queries: [{ id, after: 0 }] }).jobs[0] ?? null
  }

  #recordOf(id: string, name: string) {
    return toRecords(this.stepsOf(id)?.steps ?? []).find((record) => record.name === name && record.outcome !== 'open')
  }

  /** An attempt that has unknowingly lost its lease cannot see the checkpoints of a later attempt. */
  begins({ jobId, leaseEpoch }: JobContext, name: string): void {
    const record = this.#recordOf(jobId, name)
    if (record !== undefined && record.leaseEpoch <= leaseEpoch)
      this.violations.add(`${jobId}: '${name}' was stored and runs again`)
  }

  handed<T>(id: string, name: string, value: T): T {
    const record = this.#recordOf(id, name)
    if (record === undefined || record.value !== value) this.violations.add(`${id}: '${name}' gave what is not stored`)
    return value
  }

  checkSleepers(lateMs: number): void {
    const { jobs } = this.read('job.list', {
      queue: null,
      states: ['scheduled'],
      type: null,
      limit: 1_000,
      cursor: null,
    })
    for (const { id, runAt, leaseExpiresAt, attempts } of jobs) {
      this.count('sleepers')
      if (leaseExpiresAt !== null || attempts !== 0) this.violations.add(`${id} sleeps with a lease, or was charged`)
      if (this.clock.now() > runAt + lateMs) this.violations.add(`${id} sleeps beyond its end`)
      if (this.stepsOf(id)?.signals.some(({ name }) => this.#awaits.get(id)?.includes(name)))
        this.violations.add(`${id} sleeps through a signal`)
    }
  }
}
