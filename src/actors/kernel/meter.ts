/**
 * What the engine tells whoever counts. Until somebody asks for metrics that is nobody, and all that a job pays is a look at `on`.
 */
import type { Ack, ClaimedJob, MessageType, Reply, Request } from '../../backends/protocol/index.ts'
import type { JobState } from '../../core/job.ts'

export interface Meter {
  /** The store has taken the end of an attempt; `state` is where its job is now. */
  ended(job: ClaimedJob, ack: Ack, state: JobState): void
  /** The store did not: the lease was gone. */
  lost(job: ClaimedJob): void
  /** The function of a step has returned or thrown. */
  stepped(job: ClaimedJob, outcome: 'done' | 'failed', ms: number): void
  /** The main loop stood still. */
  blocked(ms: number): void
  /** Every call to the store, with an answer that is on its way. */
  asked<T extends MessageType>(type: T, request: Request<T>, answer: Promise<Reply<T>>): void
}

export interface MeterSwitch {
  on: Meter | null
}

/** Both are told from now on. */
export function addMeter(meters: MeterSwitch, meter: Meter): void {
  const { on: before } = meters
  meters.on = before === null ? meter : both(before, meter)
}

const both = (one: Meter, other: Meter): Meter => ({
  ended(job, ack, state) {
    one.ended(job, ack, state)
    other.ended(job, ack, state)
  },
  lost(job) {
    one.lost(job)
    other.lost(job)
  },
  stepped(job, outcome, ms) {
    one.stepped(job, outcome, ms)
    other.stepped(job, outcome, ms)
  },
  blocked(ms) {
    one.blocked(ms)
    other.blocked(ms)
  },
  asked(type, request, answer) {
    one.asked(type, request, answer)
    other.asked(type, request, answer)
  },
})
