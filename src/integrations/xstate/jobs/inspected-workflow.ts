/** Reports the steps, waits, signals and sub-jobs of one job, in the order of their checkpoints. */
import type { StoredJob } from '../../../backends/protocol/index.ts'
import { isApprovalSignal } from '../../../core/approvals.ts'
import { addressInSignal, isEventSignal, splitAddress } from '../../../core/event-names.ts'
import type { JobId } from '../../../core/job.ts'
import { isFailedTry, type StepHead, type SubJobsHead } from '../../../rules/steps/checkpoint.ts'
import { isActionsMarker, isCallbackName, isPatchMarker, nameInMarker } from '../../../rules/steps/markers.ts'
import { describeCall, type Group, subJobIds } from '../../../rules/steps/sub-jobs.ts'
import { isWait } from '../../../rules/steps/waterfall.ts'
import type { InspectionHost } from '../inspection/polling.ts'
import type { ReportedActor } from '../inspection/reported-actor.ts'
import type { LoggedHead } from './checkpoint-log.ts'
import { InspectedStep } from './inspected-step.ts'

const CHECKPOINTS_PER_POLL = 200
const SUB_JOBS_PER_CALL = 20

const STEPS_NOTICE = `The inspector shows only the latest ${CHECKPOINTS_PER_POLL} checkpoints of a job per poll.`
export const SUB_JOBS_NOTICE = `The inspector shows only some sub-jobs of a large fan-out: the first ${SUB_JOBS_PER_CALL} of a call, and the one that fails it.`

/** The follower's part: a sub-job is a job like any other, which a list of its queue can find too. */
export interface SubJobHost {
  /** Reads those of the jobs that exist. */
  find(ids: readonly JobId[]): Promise<readonly StoredJob[]>
  start(job: StoredJob, caller: ReportedActor, name: string): void
  /** Reports the transitions and results of started sub-jobs up to now. */
  catchUp(ids: readonly JobId[]): Promise<void>
}

interface Call {
  readonly name: string
  readonly group: Group
  readonly started: Set<JobId>
}

/** Holdfast's own markers and the reopening of a finished step are not work of the handler. */
const isShown = (head: StepHead): boolean =>
  head.callback === undefined &&
  !isPatchMarker(head.name) &&
  !isActionsMarker(head.name) &&
  (isWait(head.kind) || head.outcome !== 'open' || isFailedTry(head))

/** The key of an event is application data, so only the event's name is shown. */
function labelOf(name: string): string {
  if (isEventSignal(name)) return splitAddress(addressInSignal(name))[0]
  return isCallbackName(name) ? nameInMarker(name) : name
}

export class InspectedWorkflow {
  #pending: LoggedHead[] = []
  readonly #open = new Map<string, InspectedStep>()
  /** The signal of each open wait, or null once its arrival is reported. */
  readonly #signals = new Map<string, string | null>()
  readonly #calls = new Map<string, Call>()

  constructor(
    private readonly id: JobId,
    private readonly job: ReportedActor,
    private readonly host: InspectionHost,
    private readonly subJobs: SubJobHost,
  ) {}

  add(records: readonly LoggedHead[]): void {
    const all = [...this.#pending, ...records.filter(({ head }) => isShown(head))]
    const first = all.length - CHECKPOINTS_PER_POLL
    if (first > 0) this.host.notify(STEPS_NOTICE)
    this.#pending = all.filter(({ head }, index) => index >= first || this.#open.has(head.name))
  }

  /** Reports the checkpoints of the runs up to this lease epoch. */
  async reportUpTo(epoch: number): Promise<void> {
    for (let [next] = this.#pending; next !== undefined && next.head.leaseEpoch <= epoch; [next] = this.#pending) {
      await this.#report(next)
      this.#pending.shift()
    }
  }

  /** Reports the signal or the results that have woken the suspended job, if its next checkpoint shows them. */
  async reportWakeUp(): Promise<void> {
    const head = this.#pending[0]?.head
    // The next run has stored nothing yet, so every result up to now precedes it.
    if (head === undefined)
      return this.subJobs.catchUp([...this.#calls.values()].flatMap(({ started }) => [...started]))
    if (head.outcome === 'open') return
    if (this.#signals.has(head.name)) this.#reportSignal(head)
    await this.subJobs.catchUp([...(this.#calls.get(head.name)?.started ?? [])])
  }

  adopt(job: StoredJob): void {
    const call = [...this.#calls.values()].find(({ group }) => job.id.startsWith(group.idPrefix))
    if (call !== undefined) this.#start(call, job)
  }

  stop(reason: string): void {
    for (const { actor } of this.#open.values()) actor.stop(reason)
    this.#open.clear()
  }

  async #report({ step, head }: LoggedHead): Promise<void> {
    const { name, kind, outcome, subJobs } = head
    const call = subJobs && this.#callOf(name, subJobs)
    // A single sub-job stands for its call, unless it turns out to be missing.
    const isSingle = call?.group.size === 1
    if (isSingle) await this.#reportSubJobs(call, head)
    if (isSingle && !this.#open.has(name) && (call.started.size > 0 || outcome === 'open')) return
    const identity = { name: labelOf(name), sessionId: `job:${this.id}#${step.number}`, parent: this.job }
    const inspected = this.#open.get(name) ?? new InspectedStep(identity, head, this.host.report)
    this.#open.set(name, inspected)
    if (call !== undefined && !isSingle) await this.#reportSubJobs(call, head)
    if (kind === 'signal' && !this.#signals.has(name)) this.#signals.set(name, head.signal ?? name)
    this.#reportSignal(head)
    inspected.apply(head)
    if (outcome === 'open') return
    this.#open.delete(name)
    this.#signals.delete(name)
  }

  #reportSignal({ name, outcome }: StepHead): void {
    const signal = this.#signals.get(name)
    if (signal == null || outcome !== 'done') return
    this.#signals.set(name, null)
    // These signals contain the id with which a caller answers the wait.
    const label = labelOf(isCallbackName(signal) || isApprovalSignal(signal) ? name : signal)
    // Without the prefix, a signal named `cancel` would look like a transition of the job machine.
    this.job.receive(`signal.${label}`)
  }

  #callOf(name: string, head: SubJobsHead): Call {
    const call = this.#calls.get(name) ?? {
      name,
      group: describeCall(this.id, name, head, []).group,
      started: new Set(),
    }
    this.#calls.set(name, call)
    return call
  }

  async #reportSubJobs(call: Call, { outcome, failedSubJob }: StepHead): Promise<void> {
    if (call.group.size > SUB_JOBS_PER_CALL) this.host.notify(SUB_JOBS_NOTICE)
    const ids = new Set([...subJobIds(call.group, 0, SUB_JOBS_PER_CALL), ...(failedSubJob ? [failedSubJob.id] : [])])
    for (const job of await this.subJobs.find([...ids].filter((id) => !call.started.has(id)))) this.#start(call, job)
    if (outcome !== 'open') await this.subJobs.catchUp([...call.started])
  }

  #start({ name, group, started }: Call, job: StoredJob): void {
    if (started.has(job.id)) return
    started.add(job.id)
    const label = group.size === 1 ? name : `${name} #${subJobIds(group).indexOf(job.id) + 1}`
    this.subJobs.start(job, this.job, label)
  }
}
