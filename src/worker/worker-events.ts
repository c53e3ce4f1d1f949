/** The events of a worker, and which of them the end of an attempt is. */
import type { Ack } from '../backends/protocol/index.ts'
import type { HoldfastError } from '../core/errors.ts'
import type { JobEventFields } from '../core/telemetry.ts'
import { Listeners } from './listeners.ts'

/** What an event of a worker tells. `error` carries a HoldfastError instead. */
export interface WorkerEvents {
  /** An attempt succeeded, and the store has its output. */
  completed: [JobEventFields]
  /** Every attempt that failed; `retrying` or `dead` follows. */
  failed: [JobEventFields]
  /** The job waits for its next attempt. */
  retrying: [JobEventFields]
  /** The job is in the dead letters. */
  dead: [JobEventFields]
  /** The job was cancelled while it ran, or because of one that it waited for. */
  cancelled: [JobEventFields]
  /** A handler has reported how far it is; the store has it within 250 ms. */
  progress: [ProgressEventFields]
  /** The lease was lost: the outcome of the handler, if any, was not stored. */
  lost: [{ readonly jobId: string; readonly type: string; readonly attempt: number; readonly workerId: string }]
  /** The main loop stood still for about this long; noticed at the next renewal of the leases. */
  blocked: [{ readonly blockedMs: number; readonly workerId: string }]
  /** A handler could not be stopped: its slot counts in `lostSlots` until it ends by itself. */
  slotLost: [SlotEventFields]
  /** Such a handler has ended after all. */
  slotRecovered: [SlotEventFields]
  /** The store did not answer, or the worker has given up; it goes on by itself unless `hf.health()` says otherwise. */
  error: [HoldfastError]
}

/** What a handler said with `ctx.progress`. */
export interface ProgressEventFields {
  readonly jobId: string
  readonly type: string
  readonly attempt: number
  readonly workerId: string
  readonly progress: unknown
}

/** A slot that was given up with its handler still in it, and how many there are now. */
export interface SlotEventFields {
  readonly jobId: string
  readonly type: string
  readonly attempt: number
  /** What cannot be stopped: a function on the main thread, a thread inside a native call, a process the system does not end. */
  readonly where: 'inline' | 'thread' | 'process'
  readonly workerId: string
  readonly lostSlots: number
}

const EVENTS = new Set<string>([
  'completed',
  'failed',
  'retrying',
  'dead',
  'cancelled',
  'progress',
  'lost',
  'blocked',
  'slotLost',
  'slotRecovered',
  'error',
] satisfies (keyof WorkerEvents)[])

export class WorkerListeners extends Listeners<WorkerEvents> {
  constructor(onThrow: (event: string, error: unknown) => void) {
    super(EVENTS, onThrow)
  }

  /** An attempt was settled so. */
  ended(kind: Ack['kind'], fields: JobEventFields): void {
    if (kind === 'retry' || kind === 'dead') this.emit('failed', fields)
    switch (fields.state) {
      case 'completed':
        this.emit('completed', fields)
        return
      case 'retry_wait':
        this.emit('retrying', fields)
        return
      case 'dlq':
        this.emit('dead', fields)
        return
      case 'cancelled':
        this.emit('cancelled', fields)
        return
      default:
        // A released job goes back to the queue without a word.
        return
    }
  }
}
