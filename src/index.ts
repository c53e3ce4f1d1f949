/** The public API of Holdfast. Everything a user needs is exported here by name, and nothing else is public. */

export type { Inspect } from './actors/attempt/lifecycle.ts'
export type { BatchFailure } from './actors/stream/batch-run.ts'
export type { Capabilities } from './backends/capabilities.ts'
export type {
  EndedJob,
  JobChange,
  JobChanges,
  RateLimit,
  ThrottleReason,
} from './backends/protocol/index.ts'
export type { TransactionHandle, TransactionRows, TransactionValue } from './backends/transactional.ts'
export type { Holdfast } from './client/client.ts'
export { connect } from './client/client.ts'
export type { ConnectOptions, StoreClient, StorePool } from './client/connect-options.ts'
export type { JobHandle, ResultOptions } from './client/job-handle.ts'
export type { LogLine, LogOptions } from './client/job-logs.ts'
export type { MetricsClient } from './client/measured.ts'
export type { Migrated, MigrateOptions } from './client/migrate.ts'
export { migrate } from './client/migrate.ts'
export type { ProgressFeed } from './client/progress-feed.ts'
export type { PurgeOptions } from './client/removal.ts'
export type { ScheduleClient } from './client/schedule-client.ts'
export type { ScheduleInfo } from './client/schedule-info.ts'
export type { Scheduled, ScheduleListOptions } from './client/schedule-operations.ts'
export type { SignalOptions, StepClient } from './client/step-operations.ts'
export type { Health, HealthOptions, Maintained, QueueStats, Stats } from './client/store-operations.ts'
export type { EventStream, PruneOptions, ReadOptions, StreamClient, StreamInfo } from './client/stream-client.ts'
export type { EventBatch, GroupInfo, GroupPartition } from './client/stream-groups.ts'
export type { PruneResult } from './client/stream-log.ts'
export type { EventLoop } from './client/stream-loop.ts'
export type { FailHeadOptions, PartitionInfo, TopicClient, TopicInfo } from './client/topic-operations.ts'
export type { AfterChoice, JobRef, ParentJob } from './contract/after.ts'
export type { ConsumeContext, ConsumeHandler, ConsumeOptions, LoopOptions } from './contract/consume.ts'
export type {
  AppContext,
  ContractOptions,
  EnqueueOptions,
  Handler,
  InlineHandler,
  JobContext,
  JobContract,
  JobLogger,
  RetryOption,
  RetryPolicyContext,
  ThreadHandler,
} from './contract/contract.ts'
export { defineJob, handle, inThread, retry } from './contract/contract.ts'
export type { FeedOptions } from './contract/feed.ts'
export type { Isolation, IsolationOptions } from './contract/isolation.ts'
export type { EnqueueRequest, EnqueueRequests, JobPage, ListOptions, ReplayOptions } from './contract/job-requests.ts'
export type {
  EnqueueRate,
  QueuePolicy,
  QueuePolicyOptions,
  QueuePolicyReport,
  PauseOptions,
  StartRate,
  ThrottleCount,
} from './contract/lane-policy.ts'
export type { Keep, QueueRetention, QueueRetentionOptions, Retention, RetentionOptions } from './contract/retention.ts'
export type {
  StepContext,
  StepInfo,
  StepKind,
  StepOptions,
  StepOutcome,
  StepRecord,
  WaitForOptions,
} from './contract/step.ts'
export type {
  EventName,
  EventPlace,
  EventSchemas,
  EventsOf,
  NewStreamEvent,
  PublishOptions,
  StreamEvent,
  StreamOptions,
} from './contract/stream.ts'
export type { TopicKey, TopicOptions } from './contract/topic.ts'
export type { Duration } from './core/duration.ts'
export { parseDuration } from './core/duration.ts'
export type { ErrorCategory, ErrorCode } from './core/errors.ts'
export { ERROR_CODES, HoldfastError, isHoldfastError, PermanentError, RetryAfter } from './core/errors.ts'
export type { Instant, LibraryInstant } from './core/instant.ts'
export type {
  AttemptOutcome,
  AttemptRecord,
  Failure,
  JobDetail,
  JobId,
  JobRecord,
  JobRelative,
  JobState,
  ParentPolicy,
  RetryPolicy,
} from './core/job.ts'
export { JOB_STATES } from './core/job.ts'
export { jobMachine } from './core/job-machine.ts'
export type { JobEvent, JobEventType, JobInspection, JobMachine } from './core/machine-shape.ts'
export type { JobEventFields } from './core/telemetry.ts'
export { VERSION } from './core/version.ts'
export type { Ability } from './dashboard/api.ts'
export type { ShownPart } from './dashboard/context.ts'
export type { DashboardClient, DashboardHandler } from './dashboard/dashboard.ts'
export type {
  DashboardAccess,
  DashboardAction,
  DashboardOptions,
  DashboardPerson,
} from './dashboard/options.ts'
export type { LanePolicy, LanePolicyOptions, LanePolicyReport, LaneRetention, LaneRetentionOptions, LaneStats } from './deprecated.ts'
export type { Blocker } from './explain/blockers.ts'
export type { ExplainEvent, Explanation, NextAction } from './explain/explain.ts'
export type { OpenWait, StepStanding } from './explain/step-standing.ts'
export type { MetricsRegistry } from './observe/board.ts'
export type { ScheduleOptions } from './schedules/options.ts'
export type { CatchUp, Overlap } from './schedules/schedule.ts'
export type { OpenTransaction, Transaction } from './transactions/caller-transaction.ts'
export type { Consumer } from './worker/consumer.ts'
export type { ConsumerEvents } from './worker/consumer-events.ts'
export type { GivesContext, NeedsContext, StopOptions, Worker, WorkerOptions } from './worker/worker.ts'
export type { ProgressEventFields, SlotEventFields, WorkerEvents } from './worker/worker-events.ts'
export type { WorkerHealth } from './worker/worker-health.ts'
export type { WorkerInfo } from './worker/worker-list.ts'
