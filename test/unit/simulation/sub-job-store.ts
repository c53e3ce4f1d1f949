/** A simulated store that checks the invariants of sub-jobs, failure hooks and live output after every message. */
import { decodeLine, parseChunk } from '#dist/src/actors/attempt/live-output/chunk.js'
import { decodeValue } from '#dist/src/backends/codec.js'
import type { MessageType, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { isTerminal, type JobDefinition, type JobState } from '#dist/src/core/job.js'
import { isClosure } from '#dist/src/core/origin.js'
import type { HookInput } from '#dist/src/index.js'
import { type Group, parseGroupTrigger } from '#dist/src/rules/steps/sub-jobs.js'
import { SimulatedStore } from './faulty-backend.ts'

/** `number` increases within one run of a handler. */
export interface Emitted {
  readonly leaseEpoch: number
  readonly number: number
  readonly isLast: boolean
}

export interface TrackedJob {
  readonly id: string
  /** The position in the tree of calls. A replay and its sub-jobs have the paths of their sources. */
  readonly path: string
  /** Null unless the job is a sub-job. */
  readonly group: Group | null
  readonly hasParents: boolean
  readonly isBare: boolean
  /** The record of a cancelled failure. Each failure here has run its hook or has none, so this job owes none. */
  readonly isClosure: boolean
  /** The last state that the store had. */
  state: JobState
  isDeleted: boolean
  wasRemoved: boolean
  /** The types of the hook jobs that were created for this job. */
  readonly hooks: string[]
  readonly output: Emitted[]
  outputEnd: number
}

export const BARE_TYPE = 'bare-part'
export const HOOK_TYPES: Partial<Record<JobState, string>> = { dlq: 'on-dead', cancelled: 'on-cancelled' }

export const hasEnded = ({ state, isDeleted }: TrackedJob): boolean => isDeleted || isTerminal(state)

export class SubJobStore extends SimulatedStore {
  readonly violations = new Set<string>()
  readonly jobs = new Map<string, TrackedJob>()
  /** The jobs that the application has tried to cancel. */
  readonly cancelledByOperator = new Set<string>()
  /** The sub-jobs that a late request created again. Their history mixes two jobs. */
  readonly repeated = new Set<string>()
  readonly #stored = new Set<TrackedJob>()

  override execute<T extends MessageType>(
    type: T,
    request: Request<T>,
    from: { origin: string; copy: number },
  ): Reply<T> {
    const definitions = type === 'job.enqueue' ? (request as Request<'job.enqueue'>).jobs : []
    const absent = definitions.filter(({ id }) => this.#readState(id) === null)
    const reply = super.execute(type, request, from)
    for (const definition of absent) if (this.#readState(definition.id) !== null) this.#onCreated(definition)
    const { updates = [], acks = [] } = request as Partial<Request<'job.update'> & Request<'job.ackAndClaim'>>
    for (const { id } of [...updates, ...acks]) this.#readOutput(id)
    this.#readStates(type)
    return reply
  }

  expect(holds: boolean, violation: string): void {
    if (!holds) this.violations.add(violation)
  }

  /** Describes the jobs that still have a record. */
  describeStored(isIncluded: (job: TrackedJob) => boolean): string[] {
    return [...this.#stored].filter(isIncluded).map(({ id, path, state }) => `${path} (${id}) is ${state}`)
  }

  #readState(id: string): JobState | null {
    return this.read('job.states', { ids: [id] }).states[0] ?? null
  }

  #hasCallerEnded({ caller }: Group): boolean {
    return hasEnded(this.jobs.get(caller) as TrackedJob)
  }

  #onCreated({ id, type, payload, children = [], after, metadata }: JobDefinition): void {
    if (Object.values(HOOK_TYPES).includes(type)) {
      const source = this.jobs.get((decodeValue(payload) as HookInput).id) as TrackedJob
      source.hooks.push(type)
      this.count(type)
      this.expect(HOOK_TYPES[source.state] === type, `${type} was created for ${source.id}, which is ${source.state}`)
      this.expect(source.hooks.length === 1, `the hook job of ${source.id} was created twice`)
      return
    }
    const { path } = decodeValue(payload) as { readonly path: string }
    const trigger = children.find((child) => child.startsWith('~subjob/'))
    const group = trigger === undefined ? null : parseGroupTrigger(trigger)
    const job: TrackedJob = {
      ...{
        id,
        path,
        group,
        hasParents: group === null && after !== undefined,
        state: 'waiting',
        isDeleted: false,
        wasRemoved: false,
      },
      ...{ hooks: [], output: [], outputEnd: 0, isBare: type === BARE_TYPE, isClosure: isClosure({ id, metadata }) },
    }
    if (group !== null) {
      // No store remembers a deleted id. A late request can repeat a job that was removed, or whose caller has ended.
      const earlier = [...this.jobs.values()].find((each) => each.path === path && each.group?.caller === group.caller)
      const isExcused = earlier?.id === id && (earlier.wasRemoved || this.#hasCallerEnded(group))
      this.expect(earlier === undefined || isExcused, `the sub-job ${path} of ${group.caller} was created twice`)
      if (isExcused) this.repeated.add(id)
      this.count(isExcused ? 'repeated sub-job' : 'sub-job')
      if (earlier !== undefined) {
        this.#stored.add(Object.assign(earlier, { ...job, wasRemoved: earlier.wasRemoved, hooks: earlier.hooks }))
        return
      }
    }
    this.jobs.set(id, job)
    this.#stored.add(job)
  }

  #readOutput(id: string): void {
    const job = this.jobs.get(id)
    if (job === undefined) return
    const [page] = this.read('job.liveOutput', { queries: [{ id, after: job.outputEnd }] }).pages
    for (const chunk of page?.chunks ?? []) {
      job.outputEnd = chunk.end
      for (const line of parseChunk(chunk).lines) {
        const [previous, value] = [job.output.at(-1), decodeLine(line) as Emitted]
        const order =
          previous === undefined ? 1 : value.leaseEpoch - previous.leaseEpoch || value.number - previous.number
        this.expect(order > 0, `${id} stored a value twice or out of order`)
        job.output.push(value)
      }
    }
  }

  #readStates(type: MessageType): void {
    const jobs = [...this.#stored]
    const { states } = this.read('job.states', { ids: jobs.map(({ id }) => id) })
    const changed = jobs.filter((job, index) => job.state !== states[index])
    for (const [index, job] of jobs.entries()) {
      job.state = states[index] ?? job.state
      if (states[index] !== null) continue
      job.isDeleted = true
      job.wasRemoved ||= type === 'job.remove'
      this.#stored.delete(job)
    }
    for (const job of changed) this.#checkChange(job)
  }

  #checkChange({ id, state, group, output, isDeleted, wasRemoved, hasParents, isBare, isClosure }: TrackedJob): void {
    if (isClosure) {
      this.expect(isDeleted || state === 'cancelled', `the cancelled failure ${id} became ${state}`)
      return
    }
    if (isDeleted) {
      this.expect(wasRemoved || isTerminal(state), `${id} was deleted before its trigger could run`)
      return
    }
    if (state === 'completed' && !isBare)
      this.expect(output.at(-1)?.isLast === true, `${id} completed before its output was stored`)
    if (state === 'cancelled' && !hasParents && !this.cancelledByOperator.has(id)) {
      const isOrphan = group !== null && !group.isDetached && this.#hasCallerEnded(group)
      this.expect(isOrphan, `${id} was cancelled without a cause`)
      this.count('cancelled with its caller')
    }
    if (group === null) return
    const started = [...this.#stored].filter(
      (job) => job.group?.idPrefix === group.idPrefix && job.state !== 'waiting' && !hasEnded(job),
    )
    if (started.some((job) => this.repeated.has(job.id))) return
    this.expect(started.length <= group.concurrency, `${started.length} sub-jobs of ${group.caller} run at once`)
  }
}
