/** The type names of releases up to 0.2.0, which called a queue a lane. */
import type { QueueStats } from './client/store-operations.ts'
import type { QueuePolicy, QueuePolicyOptions, QueuePolicyReport } from './definitions/queue-policy.ts'
import type { QueueRetention, QueueRetentionOptions } from './definitions/retention.ts'

/** @deprecated Use `QueuePolicy`. */
export type LanePolicy = QueuePolicy

/** @deprecated Use `QueuePolicyOptions`. */
export type LanePolicyOptions = QueuePolicyOptions

/** @deprecated Use `QueuePolicyReport`. */
export type LanePolicyReport = QueuePolicyReport

/** @deprecated Use `QueueRetention`. */
export type LaneRetention = QueueRetention

/** @deprecated Use `QueueRetentionOptions`. */
export type LaneRetentionOptions = QueueRetentionOptions

/** @deprecated Use `QueueStats`. */
export type LaneStats = QueueStats
