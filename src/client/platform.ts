/** The injected dependencies of a client: backend, clock, timers and random source. Simulations replace them. */

import type { SubJobService } from '../actors/steps/sub-job-service.ts'
import type { Backend } from '../backends/backend.ts'
import type { Clock } from '../core/clock.ts'
import type { TimeAndRandom } from '../core/random.ts'
import { type Logger, limitWarnings, type Warn } from '../core/telemetry.ts'
import type { Tracing } from '../observe/tracing.ts'
import type { ConnectOptions } from './connect-options.ts'
import type { SubJobs } from './subjobs/sub-job-services.ts'

export interface Platform extends TimeAndRandom {
  readonly backend: Backend
  readonly options?: ConnectOptions
  /** Receives the store's warnings. The client's warnings share its rate limit. */
  readonly warn?: Warn
  /** Null or absent if tracing is disabled. */
  readonly tracing?: Tracing | null
  /** Replaces the service that runs the sub-jobs of handlers. `rehearse()` uses it to stub them. */
  readonly replaceSubJobs?: (subJobs: SubJobs) => SubJobService
}

export const toWarn = (logger: Logger, clock: Clock): Warn =>
  limitWarnings((fields, message) => logger.warn(fields, message), clock)
