/**
 * Ends the session of a transactional step whose lease is over. The server does not notice a frozen process, and takes
 * about 15 minutes to notice a host that vanished during a statement. The step would keep its locks until then.
 *
 * A step names its session after its lease. The name lasts only for the transaction, so a session that a pool or a
 * pooler has given to another client does not have it.
 */
import { createHash } from 'node:crypto'
import type { Clock } from '../../../../core/clock.ts'
import { isHoldfastError } from '../../../../core/errors.ts'
import { type Warn, warnOfError } from '../../../../core/telemetry.ts'
import type { LeaseRef } from '../../../protocol/index.ts'
import { type Plan, type Row, read } from '../../../sql/plan.ts'
import type { Runner } from '../../runner.ts'

/** A live step gets this time to notice that its lease is over, and to roll back by itself. */
const SILENCE_MS = 20_000
/** The server logs every refusal. */
const PAUSE_AFTER_REFUSAL_MS = 600_000

/** `step_session_list` computes the same digest. */
const digestOf = (...parts: readonly string[]): string =>
  createHash('sha256').update(parts.join(' ')).digest('hex').slice(0, 16)

export interface StepSessionsOptions {
  readonly runner: Runner
  readonly clock: Clock
  readonly warn: Warn
  readonly schema: string
  /** The UUID of the namespace. */
  readonly mark: string
}

export class StepSessions {
  private readonly prefix: string
  private pausedUntil = 0

  constructor(private readonly options: StepSessionsOptions) {
    // A copy of a schema has the same marks, but other leases.
    this.prefix = `holdfast step ${digestOf(options.schema, options.mark)} `
  }

  /** Builds the statement that names the session of a step under this lease. */
  nameSession({ id, token }: LeaseRef): string {
    return `SET LOCAL application_name = '${this.prefix}${digestOf(id, token)}'`
  }

  /** Rejects only if the store is unavailable. A server that denies the statements must not stop the reaper. */
  async endAbandoned(): Promise<void> {
    const { runner, clock, warn } = this.options
    if (clock.monotonic() < this.pausedUntil) return
    try {
      await runner.run(() => endSessions(this.prefix))
    } catch (error) {
      if (isHoldfastError(error) && error.retryable) throw error
      this.pausedUntil = clock.monotonic() + PAUSE_AFTER_REFUSAL_MS
      if (!isHoldfastError(error) || error.code !== 'STORE_DENIED')
        warnOfError(warn, error, 'could not end the sessions of steps whose lease is over; the reaper will retry')
    }
  }
}

function* endSessions(prefix: string): Plan<void> {
  yield* read('step_session_end', yield* read<Row>('step_session_list', [{ prefix, silence_ms: SILENCE_MS }]))
}
