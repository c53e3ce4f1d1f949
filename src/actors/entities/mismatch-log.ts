/** Blocked messages are postponed again and again, but the worker's log should show each cause once. */

import type { Clock } from '../../core/clock.ts'
import type { Logger, Warn } from '../../core/telemetry.ts'

const REPEAT_AFTER_MS = 600_000
/** An error from `migrate` can differ for each entity. Further causes go to the rate-limited log. */
const CAUSES_MAX = 100

export class MismatchLog {
  readonly #causes = new Set<string>()
  #resetAt = Number.NEGATIVE_INFINITY

  constructor(private readonly services: { readonly clock: Clock; readonly logger: Logger; readonly warn: Warn }) {}

  readonly warn: Warn = (fields, message) => {
    const { clock, logger, warn } = this.services
    if (clock.monotonic() >= this.#resetAt) {
      this.#causes.clear()
      this.#resetAt = clock.monotonic() + REPEAT_AFTER_MS
    }
    if (this.#causes.has(message)) return
    if (this.#causes.size >= CAUSES_MAX) return warn(fields, message)
    this.#causes.add(message)
    logger.warn(fields, message)
  }
}
