/** Refreshes `holdfast_findings` in the background, because reading the findings can take longer than a scrape may. */
import { BUDGET_FACTOR } from '../../actors/kernel/read-budget.ts'
import type { Clock, TimerHandle, Timers } from '../../core/clock.ts'
import { toFailure } from '../../core/failure.ts'
import type { Logger } from '../../core/telemetry.ts'
import type { Finding } from '../findings/finding.ts'
import type { Sample } from './metric-list.ts'
import { Counts } from './series.ts'

/** Within these bounds, the pause keeps the refreshes to 5 % of the time. */
const PAUSE = { minMs: 30_000, maxMs: 300_000, factor: BUDGET_FACTOR - 1 } as const
/** A refresh counts as failed while it has been running for longer than this. */
const OVERDUE_MS = 60_000

interface Services {
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

export class FindingsGauge {
  #findings: readonly Finding[] = []
  #status: 'starting' | 'ok' | 'failed' = 'starting'
  #refreshingSince: number | null = null
  #timer: TimerHandle
  #isClosed = false

  constructor(
    private readonly read: () => Promise<readonly Finding[]>,
    private readonly services: Services,
  ) {
    this.#schedule(0)
  }

  /** The last known findings remain during an outage, so that their alerts do not resolve. */
  samples(): readonly Sample[] {
    const now = this.services.clock.monotonic()
    const isCurrent = this.#status === 'ok' && now - (this.#refreshingSince ?? now) <= OVERDUE_MS
    const counts = new Counts(['kind', 'level', 'queue'])
    // This series always exists, so that an alert can tell a healthy system from a missing exporter.
    counts.at('store_unchecked', 'bad', '').value = isCurrent ? 0 : 1
    for (const { kind, level, queue = '' } of this.#findings) counts.at(kind, level, queue).value += 1
    return counts.all()
  }

  close(): void {
    this.#isClosed = true
    this.services.timers.clear(this.#timer)
  }

  #schedule(delayMs: number): void {
    if (!this.#isClosed) this.#timer = this.services.timers.set(() => void this.#refresh(), delayMs, true)
  }

  /** Every store call has a deadline, so a refresh always ends, and refreshes need not overlap. */
  async #refresh(): Promise<void> {
    const { clock, logger } = this.services
    const startedAt = clock.monotonic()
    this.#refreshingSince = startedAt
    try {
      this.#findings = await this.read()
      this.#status = 'ok'
      this.#schedule(Math.min(PAUSE.maxMs, Math.max(PAUSE.minMs, PAUSE.factor * (clock.monotonic() - startedAt))))
    } catch (error) {
      if (this.#status !== 'failed' && !this.#isClosed)
        logger.error({ err: toFailure(error) }, 'could not refresh the metric holdfast_findings; run holdfast doctor')
      this.#status = 'failed'
      this.#schedule(PAUSE.minMs)
    }
    this.#refreshingSince = null
  }
}
