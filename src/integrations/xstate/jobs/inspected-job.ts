/** Reports one stored job to an inspector, as an actor of the job machine. */
import {
  type AnyActorRef,
  type AnyMachineSnapshot,
  type AnyStateMachine,
  createActor,
  type InspectionEvent,
} from 'xstate'
import type { BackendActor } from '../../../actors/kernel/backend-actor.ts'
import type { StoredCheckpoint, StoredJob } from '../../../backends/protocol/index.ts'
import { relativesOf } from '../../../client/dependencies/relatives.ts'
import { type AttemptRecord, isTerminal } from '../../../core/job.ts'
import { jobMachine } from '../../../core/job-machine.ts'
import { movesOf, type Position, START } from '../../../observe/explain/job-moves.ts'
import { suspendedRuns } from '../../../observe/explain/step-status.ts'
import { headOf, isReceipts } from '../../../rules/steps/checkpoint.ts'

const machine: AnyStateMachine = jobMachine

/** The store limits a job's attempts in a similar way. A workflow could otherwise flood the inspector. */
const SUSPENSIONS_MAX = 50

export class InspectedJob {
  #position: Position = START
  #actor: AnyActorRef | undefined
  #seen: Pick<StoredJob, 'state' | 'leaseEpoch'> | undefined
  #lastCheckpoint = 0
  /** Only these checkpoints affect whether a later run has suspended. */
  #openWaits: readonly StoredCheckpoint[] = []

  constructor(
    private readonly identity: Pick<StoredJob, 'id' | 'type'>,
    private readonly backend: BackendActor,
    private readonly report: (event: InspectionEvent) => void,
  ) {}

  get isFinished(): boolean {
    return this.#seen !== undefined && isTerminal(this.#seen.state)
  }

  isBehind({ state, leaseEpoch }: StoredJob): boolean {
    return !this.isFinished && (state !== this.#seen?.state || leaseEpoch !== this.#seen.leaseEpoch)
  }

  /** Reports the transitions up to `job`. If a read fails, nothing is reported and the call can be repeated. */
  async advance(job: StoredJob, attempts: readonly AttemptRecord[]): Promise<void> {
    const { parents = [] } = this.#actor === undefined ? await relativesOf(job, this.backend) : {}
    // A suspension moves `runAt`, so most jobs need no read of their checkpoints.
    const maySuspend = job.leaseEpoch !== null && job.runAt !== job.createdAt
    const suspensions = maySuspend ? await this.#readSuspensions(job, attempts) : []
    this.#actor ??= this.#announce()
    const target = { rootId: this.#actor.sessionId, actorRef: this.#actor }
    for (const move of movesOf({ job, attempts, parents, suspensions }, this.#position)) {
      this.#position = move
      const event = { type: move.event }
      this.report({ type: '@xstate.event', ...target, sourceRef: undefined, event })
      this.report({ type: '@xstate.snapshot', ...target, event, snapshot: this.#snapshot() })
    }
    this.#seen = { state: job.state, leaseEpoch: job.leaseEpoch }
  }

  /** Reports that the job is no longer followed, so that it does not look stuck in its last state. */
  stop(): void {
    const actorRef = this.#actor
    if (actorRef === undefined || this.isFinished) return
    const snapshot = { ...this.#snapshot(), status: 'stopped', output: undefined, error: undefined } as const
    this.report({
      type: '@xstate.snapshot',
      rootId: actorRef.sessionId,
      actorRef,
      event: { type: 'xstate.stop' },
      snapshot,
    })
  }

  /** The actor never starts: Stately's inspector reads its first snapshot later, and must still find it in `new`. */
  #announce(): AnyActorRef {
    const { id } = this.identity
    const actorRef = createActor(machine, { id, snapshot: this.#snapshot() })
    // The inspector shows the actor's id only if the session id differs from it.
    actorRef.sessionId = `job:${id}`
    this.report({ type: '@xstate.actor', rootId: actorRef.sessionId, actorRef })
    return actorRef
  }

  #snapshot(): AnyMachineSnapshot {
    const { state, attempt, failure } = this.#position
    const error = failure === null ? null : { code: failure.code, message: failure.message }
    return machine.resolveState({ value: state, context: { type: this.identity.type, attempt, error } })
  }

  /** Reads only the checkpoints that are new since the previous call. */
  async #readSuspensions(
    { id, leaseEpoch }: StoredJob,
    attempts: readonly AttemptRecord[],
  ): Promise<readonly number[]> {
    const steps: StoredCheckpoint[] = []
    for (let hasMore = true; hasMore; ) {
      const queries = [{ id, after: steps.at(-1)?.number ?? this.#lastCheckpoint }]
      const [page] = (await this.backend.ask('job.steps', { queries })).jobs
      for (const step of page?.steps ?? []) steps.push({ ...step, value: '' })
      hasMore = page?.more === true
    }
    const records = [...this.#openWaits, ...steps]
      .map((step) => ({ step, head: headOf(step) }))
      .filter(({ head }) => !isReceipts(head) && head.leaseEpoch <= (leaseEpoch ?? 0))
    const latestByName = new Map(records.map((record) => [record.head.name, record]))
    this.#openWaits = [...latestByName.values()].flatMap(({ step, head }) => (head.outcome === 'open' ? [step] : []))
    this.#lastCheckpoint = Math.max(this.#lastCheckpoint, records.at(-1)?.step.number ?? 0)
    return suspendedRuns(records, attempts)
      .slice(-SUSPENSIONS_MAX)
      .map(([epoch]) => epoch)
  }
}
