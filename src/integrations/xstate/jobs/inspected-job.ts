/** Reports one stored job to an inspector, as an actor of the job machine. */
import type { AnyStateMachine } from 'xstate'
import type { StoredCheckpoint, StoredJob } from '../../../backends/protocol/index.ts'
import { relativesOf } from '../../../client/dependencies/relatives.ts'
import { type AttemptRecord, isTerminal } from '../../../core/job.ts'
import { jobMachine } from '../../../core/job-machine.ts'
import { movesOf, type Position, START } from '../../../observe/explain/job-moves.ts'
import type { InspectionHost } from '../inspection/polling.ts'
import { type ActorState, ReportedActor } from '../inspection/reported-actor.ts'
import { CheckpointLog } from './checkpoint-log.ts'
import { errorOf } from './inspected-step.ts'
import { InspectedWorkflow, type SubJobHost } from './inspected-workflow.ts'

const machine: AnyStateMachine = jobMachine

interface Shown {
  readonly actor: ReportedActor
  readonly workflow: InspectedWorkflow
}

export class InspectedJob {
  #position: Position = START
  #shown: Shown | undefined
  #caller: ReportedActor | undefined
  #seen: Pick<StoredJob, 'state' | 'leaseEpoch'> | undefined
  readonly #log = new CheckpointLog()

  constructor(
    private readonly identity: Pick<StoredJob, 'id' | 'type'>,
    private readonly host: InspectionHost,
    private readonly subJobs: SubJobHost,
  ) {}

  get isFinished(): boolean {
    return this.#seen !== undefined && isTerminal(this.#seen.state)
  }

  get isUnread(): boolean {
    return this.#seen === undefined
  }

  get isRunning(): boolean {
    return this.#seen?.state === 'running'
  }

  /** The checkpoints up to this number need not be read again. */
  get lastCheckpoint(): number {
    return this.#log.completeUpTo
  }

  /** A running job can store checkpoints without a change of its record. */
  mayBeBehind({ state, leaseEpoch }: StoredJob): boolean {
    if (this.isFinished) return false
    return state === 'running' || state !== this.#seen?.state || leaseEpoch !== this.#seen.leaseEpoch
  }

  /** Reports the transitions and steps up to `job`. If a read fails, a repeated call continues from there. */
  async advance(job: StoredJob, attempts: readonly AttemptRecord[], heads: readonly StoredCheckpoint[]): Promise<void> {
    const { parents = [] } = this.#position === START ? await relativesOf(job, this.host.reader) : {}
    this.#shown ??= this.#announce(this.identity.id)
    const { actor, workflow } = this.#shown
    workflow.add(this.#log.add(job, heads))
    const suspensions = this.#log.suspensions(attempts)
    for (const move of movesOf({ job, attempts, parents, suspensions }, this.#position)) {
      await workflow.reportUpTo(move.event === 'claim' ? move.epoch - 1 : move.epoch)
      if (move.from === 'scheduled') await workflow.reportWakeUp()
      this.#position = move
      actor.receive(move.event)
      actor.enter(this.#state(), move.event)
    }
    await workflow.reportUpTo(Number.POSITIVE_INFINITY)
    this.#log.compact()
    this.#seen = { state: job.state, leaseEpoch: job.leaseEpoch }
    if (!this.isFinished) return
    workflow.stop('The job has finished.')
    this.#reportResult()
  }

  /** Makes `job` a child actor, if one of this job's calls has enqueued it. */
  adopt(job: StoredJob): void {
    this.#shown?.workflow.adopt(job)
  }

  /** A job that is already shown keeps its actor, and only exchanges the events with its caller. */
  startAsSubJob(caller: ReportedActor, name: string): void {
    this.#shown ??= this.#announce(name, caller)
    this.#caller = caller
    this.#shown.actor.receive('xstate.init', caller)
    if (this.isFinished) this.#reportResult()
  }

  stop(reason: string): void {
    this.#shown?.workflow.stop(reason)
    this.#shown?.actor.stop(reason)
  }

  #reportResult(): void {
    const actor = this.#shown?.actor
    const outcome = this.#position.state === 'completed' ? 'done' : 'error'
    this.#caller?.receive(`xstate.${outcome}.actor.${actor?.name}`, actor)
  }

  #announce(name: string, parent?: ReportedActor): Shown {
    const { id } = this.identity
    const actor = new ReportedActor({ machine, name, sessionId: `job:${id}`, parent }, this.#state(), this.host.report)
    return { actor, workflow: new InspectedWorkflow(id, actor, this.host, this.subJobs) }
  }

  #state(): ActorState {
    const { state, attempt, failure } = this.#position
    return { value: state, context: { type: this.identity.type, attempt, error: errorOf(failure) } }
  }
}
