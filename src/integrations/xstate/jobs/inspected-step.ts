/** Reports one step or wait of a job as a child actor, from the heads of its checkpoints. */
import { type AnyStateMachine, createMachine } from 'xstate'
import type { Failure } from '../../../core/job.ts'
import { isFailedTry, type StepHead } from '../../../rules/steps/checkpoint.ts'
import { isWait } from '../../../rules/steps/waterfall.ts'
import { type ActorIdentity, type ActorState, type Report, ReportedActor } from '../inspection/reported-actor.ts'

interface Chart {
  readonly id: string
  readonly initial: string
  readonly states: Readonly<Record<string, { readonly type?: 'final'; readonly on?: Readonly<Record<string, string>> }>>
}

const FINAL = { type: 'final' } as const

/** `lost` means that the step or wait has lost a race. It resumes if the handler awaits it again. */
const STEP: Chart = {
  id: 'step',
  initial: 'running',
  states: {
    running: { on: { complete: 'completed', retry: 'backoff', fail: 'failed' } },
    backoff: { on: { due: 'running', lose: 'lost' } },
    lost: { on: { resume: 'backoff' } },
    completed: FINAL,
    failed: FINAL,
  },
}

const WAIT: Chart = {
  id: 'wait',
  initial: 'waiting',
  states: {
    waiting: { on: { complete: 'completed', timeout: 'timed_out', fail: 'failed', lose: 'lost' } },
    lost: { on: { resume: 'waiting' } },
    completed: FINAL,
    timed_out: FINAL,
    failed: FINAL,
  },
}

const END_EVENTS: Readonly<Record<string, string>> = { done: 'complete', failed: 'fail', timed_out: 'timeout' }

const machines = new Map<Chart, AnyStateMachine>()

/** A stack trace and the properties of an error stay in the store. */
export const errorOf = (failure: Failure | null | undefined): Pick<Failure, 'code' | 'message'> | null =>
  failure == null ? null : { code: failure.code, message: failure.message }

export class InspectedStep {
  readonly actor: ReportedActor
  readonly #chart: Chart
  #state: ActorState & { readonly value: string }
  #tries = 1

  constructor(identity: Omit<ActorIdentity, 'machine'>, { kind, subJobs }: StepHead, report: Report) {
    this.#chart = isWait(kind) ? WAIT : STEP
    const machine = machines.get(this.#chart) ?? createMachine(this.#chart as never)
    machines.set(this.#chart, machine)
    const details = isWait(kind) ? subJobs && { subJobs: subJobs.count } : { tries: 1, backoffMs: null }
    this.#state = { value: this.#chart.initial, context: { kind, ...details, error: null } }
    this.actor = new ReportedActor({ ...identity, machine }, this.#state, report)
  }

  apply(head: StepHead): void {
    this.#take(head.lost === true ? 'lose' : 'resume')
    // Such a checkpoint only starts or repeats a wait.
    if (head.outcome === 'open' && (head.lost !== undefined || !isFailedTry(head))) return
    this.#take('due', { tries: this.#tries + 1, backoffMs: null })
    this.#tries = head.tries ?? this.#tries
    const failure = head.failure && { error: errorOf(head.failure), ...(head.tries && { tries: head.tries }) }
    if (isFailedTry(head)) this.#take('retry', { ...failure, backoffMs: head.spanMs })
    else this.#take(END_EVENTS[head.outcome] ?? '', failure)
  }

  /** Does nothing if the current state has no such transition. */
  #take(event: string, changes: object = {}): void {
    const value = this.#chart.states[this.#state.value]?.on?.[event]
    if (value === undefined) return
    this.#state = { value, context: { ...this.#state.context, ...changes } }
    this.actor.receive(event)
    this.actor.enter(this.#state, event)
  }
}
