/**
 * The planted bugs (mutants). Each one disables a guard of a safety invariant: fencing, atomicity, order or no loss.
 *
 * - `guard` names a marker comment in the source. plant.mjs explains markers and the values of `change`.
 * - `test` is the test file that must fail.
 * - `suite` limits a conformance test file to one suite.
 *
 * @type {readonly import('./plant.mjs').Mutant[]}
 */
export const MUTANTS = [
  // Memory backend and the rules that all backends share
  { guard: 'memory-reap-checks-lease', change: 'false', test: 'test/model/explore.test.ts' },
  { guard: 'memory-reap-clears-token', change: 'drop', test: 'test/model/explore.test.ts' },
  { guard: 'memory-force-cancel-clears-token', change: 'drop', test: 'test/model/explore.test.ts' },
  { guard: 'memory-cancel-skips-finished-job', change: 'drop', test: 'test/model/explore.test.ts' },
  { guard: 'memory-enqueue-deduplicates-key', change: 'false', test: 'test/simulation/simulation.test.ts' },
  { guard: 'memory-enqueue-deduplicates-id', change: 'false', test: 'test/simulation/simulation.test.ts' },
  { guard: 'memory-claim-counts-attempt', change: 'drop', test: 'test/model/explore.test.ts' },
  { guard: 'memory-release-refunds-attempt', change: 'drop', test: 'test/model/explore.test.ts' },
  { guard: 'memory-debounce-ignores-resend', change: 'false', test: 'test/simulation/debounce.test.ts' },
  { guard: 'debounce-checks-late-first-try', change: 'false', test: 'test/simulation/debounce.test.ts' },
  {
    guard: 'memory-debounce-skips-claimed-job',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/deduplication/debounce.suite.ts',
  },
  {
    guard: 'memory-edit-skips-started-job',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/jobs/update.suite.ts',
  },
  { guard: 'retry-checks-max-attempts', change: 'false', test: 'test/model/rules.test.ts' },
  { guard: 'lease-expiry-checks-max-attempts', change: 'false', test: 'test/model/rules.test.ts' },

  // Failure hooks
  {
    guard: 'hook-is-not-enqueued-again',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/hooks/delivery.suite.ts',
  },

  // Dispatcher
  { guard: 'dispatcher-resends-unanswered-acks', change: 'drop', test: 'test/simulation/simulation.test.ts' },
  { guard: 'dispatcher-marks-resent-claim', change: 'false', test: 'test/simulation/simulation.test.ts' },
  { guard: 'store-call-reports-unknown-outcome', change: 'false', test: 'test/simulation/regressions.test.ts' },
  { guard: 'cancelled-prefetched-job-never-starts', change: 'false', test: 'test/runtime/prefetch.test.ts' },
  {
    guard: 'aborted-attempt-never-starts',
    change: 'true',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/hostile/starts.suite.ts',
  },
  { guard: 'thread-skips-aborted-attempt', change: 'drop', test: 'test/pool/start.test.ts' },
  {
    guard: 'shutdown-aborts-running-jobs',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/worker/stop.suite.ts',
  },
  {
    guard: 'stopped-worker-withdraws-claim',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/hostile/shutdown.suite.ts',
  },
  { guard: 'failed-job-update-keeps-logs', change: 'drop', test: 'test/runtime/job-updates.test.ts' },

  // Leases
  { guard: 'reaper-runs-periodically', change: 'drop', test: 'test/simulation/simulation.test.ts' },
  { guard: 'blocked-worker-stops-renewing', change: 'false', test: 'test/runtime/lease/lease-keeper.test.ts' },
  { guard: 'reaper-waits-after-pause', change: 'drop', test: 'test/runtime/lease/lease-keeper.test.ts' },
  { guard: 'late-claim-verifies-lease', change: 'drop', test: 'test/runtime/lease/lease-keeper.test.ts' },
  {
    guard: 'lost-lease-blocks-writes',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/worker/lease-loss.suite.ts',
  },
  {
    guard: 'rejected-write-reports-lost-lease',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/worker/lease-loss.suite.ts',
  },

  // SQLite and the shared SQL code
  { guard: 'sqlite-release-checks-token', change: 'drop', test: 'test/sqlite/model.test.ts' },
  { guard: 'sqlite-finish-checks-token', change: 'drop', test: 'test/sqlite/model.test.ts' },
  { guard: 'sqlite-renew-checks-token', change: 'drop', test: 'test/sqlite/model.test.ts' },
  { guard: 'sql-enqueue-withdraws-duplicate', change: 'drop', test: 'test/postgres/enqueue-resend.test.ts' },

  // PostgreSQL
  { guard: 'postgres-ack-checks-token', change: 'drop', test: 'test/postgres/connection/statement.test.ts' },
  { guard: 'postgres-ack-checks-batch-member', change: 'drop', test: 'test/postgres/batch-lease/members.test.ts' },
  { guard: 'postgres-claim-skips-batch-members', change: 'drop', test: 'test/postgres/batch-lease/members.test.ts' },
  { guard: 'postgres-claim-rechecks-batches', change: 'drop', test: 'test/postgres/batch-lease/races.test.ts' },
  { guard: 'postgres-batch-checks-new-limit', change: 'drop', test: 'test/postgres/batch-lease/races.test.ts' },
  { guard: 'postgres-batch-ack-checks-row-token', change: 'drop', test: 'test/postgres/batch-lease/members.test.ts' },
  { guard: 'postgres-reaps-batch-leases', change: 'drop', test: 'test/postgres/batch-lease/members.test.ts' },
  { guard: 'postgres-spills-before-token-check', change: 'drop', test: 'test/postgres/batch-lease/members.test.ts' },
  { guard: 'postgres-retry-checks-token', change: 'drop', test: 'test/postgres/model.test.ts' },
  { guard: 'postgres-release-checks-token', change: 'drop', test: 'test/postgres/model.test.ts' },
  { guard: 'postgres-requeue-checks-token', change: 'drop', test: 'test/postgres/model.test.ts' },
  { guard: 'postgres-renew-checks-token', change: 'drop', test: 'test/postgres/model.test.ts' },
  { guard: 'postgres-job-update-checks-token', change: 'drop', test: 'test/postgres/model.test.ts' },
  { guard: 'postgres-finish-checks-token', change: 'drop', test: 'test/postgres/model.test.ts' },
  {
    guard: 'postgres-delete-checks-token',
    change: 'drop',
    test: 'test/conformance/postgres.test.ts',
    suite: 'test/conformance/worker/lease.suite.ts',
  },
  { guard: 'postgres-reap-checks-expiry', change: 'drop', test: 'test/postgres/model.test.ts' },
  { guard: 'postgres-token-reset-checks-token', change: 'drop', test: 'test/postgres/connection/statement.test.ts' },
  { guard: 'postgres-limited-claim-locks-queue', change: 'drop', test: 'test/postgres/policy.test.ts' },
  { guard: 'sql-claim-skips-blocked-key', change: 'false', test: 'test/sql/key-flow.test.ts' },
  { guard: 'sql-late-hint-reopens-keys', change: 'drop', test: 'test/postgres/key-flow.test.ts' },
  { guard: 'postgres-reports-partial-write', change: 'false', test: 'test/postgres/connection/runner.test.ts' },
  { guard: 'postgres-batch-deduplicates-id', change: 'false', test: 'test/postgres/enqueue.test.ts' },
  { guard: 'postgres-detects-rolled-back-commit', change: 'false', test: 'test/postgres/connection/database.test.ts' },
  {
    guard: 'postgres-finished-transaction-rejects-queries',
    change: 'false',
    test: 'test/postgres/connection/database.test.ts',
  },
  { guard: 'postgres-lost-reply-is-unknown', change: 'true', test: 'test/postgres/connection/errors.test.ts' },
  { guard: 'postgres-late-reply-is-unknown', change: 'false', test: 'test/postgres/connection/errors.test.ts' },

  // Redis
  { guard: 'redis-renew-checks-token', change: 'true', test: 'test/lua/bounds.test.ts' },
  { guard: 'redis-reap-checks-expiry', change: 'drop', test: 'test/lua/bounds.test.ts' },
  { guard: 'redis-reap-clears-token', change: 'drop', test: 'test/lua/bounds.test.ts' },
  { guard: 'redis-force-cancel-clears-token', change: 'drop', test: 'test/lua/bounds.test.ts' },
  { guard: 'redis-ack-honours-cancellation', change: 'false', test: 'test/lua/script.test.ts' },
  { guard: 'redis-frees-only-own-key', change: 'true', test: 'test/redis/deduplication.test.ts' },
  { guard: 'redis-debounce-keeps-claimed-job', change: 'false', test: 'test/redis/deduplication.test.ts' },
  { guard: 'redis-debounce-ignores-resend', change: 'false', test: 'test/redis/deduplication.test.ts' },
  { guard: 'redis-failure-removes-lease', change: 'drop', test: 'test/lua/bounds.test.ts' },
  { guard: 'redis-release-refunds-attempt', change: 'drop', test: 'test/lua/bounds.test.ts' },
  { guard: 'redis-claim-removes-job-from-queue', change: 'drop', test: 'test/lua/bounds.test.ts' },
  { guard: 'redis-claim-skips-blocked-key', change: 'false', test: 'test/redis/keys.test.ts' },
  { guard: 'redis-start-takes-key-token', change: 'false', test: 'test/redis/keys.test.ts' },
  { guard: 'redis-key-pause-is-not-shortened', change: 'false', test: 'test/redis/keys.test.ts' },
  { guard: 'redis-batch-deduplicates-key', change: 'drop', test: 'test/lua/script.test.ts' },
  { guard: 'redis-enqueue-deduplicates-id', change: 'false', test: 'test/lua/script.test.ts' },
  { guard: 'redis-checks-permissions-before-writing', change: 'false', test: 'test/lua/refusal.test.ts' },
  { guard: 'redis-resent-claim-finds-its-jobs', change: 'false', test: 'test/redis/connection/calls.test.ts' },
  { guard: 'redis-resent-claim-reads-all-leases', change: 'true', test: 'test/redis/connection/calls.test.ts' },
  { guard: 'redis-rejects-replica', change: 'false', test: 'test/redis/connection/server-states.test.ts' },
  { guard: 'redis-write-waits-for-replicas', change: 'false', test: 'test/redis/connection/server-states.test.ts' },
  { guard: 'redis-renews-before-claiming', change: 'false', test: 'test/redis/connection/calls.test.ts' },
  { guard: 'redis-detects-failover', change: 'true', test: 'test/redis/connection/server-facts.test.ts' },
  { guard: 'redis-reports-partial-enqueue', change: 'true', test: 'test/redis/connection/calls.test.ts' },

  // Steps
  {
    guard: 'step-waits-for-checkpoint',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/steps/step-worker.suite.ts',
  },
  {
    guard: 'step-rejects-duplicate-name',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/steps/step-worker.suite.ts',
  },
  {
    guard: 'step-numbers-continue-after-resume',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/steps/step-worker.suite.ts',
  },
  {
    guard: 'step-wait-keeps-its-start',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/steps/step-wait.suite.ts',
  },
  { guard: 'step-ignores-superseded-try', change: 'false', test: 'test/runtime/steps/steps.test.ts' },
  { guard: 'step-numbers-never-decrease', change: 'false', test: 'test/runtime/steps/steps.test.ts' },
  {
    guard: 'memory-suspend-checks-signals',
    change: 'true',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/steps/step.suite.ts',
  },
  {
    guard: 'memory-step-consumes-signal',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/steps/step.suite.ts',
  },
  {
    guard: 'redis-checkpoint-is-stored-once',
    change: 'true',
    test: 'test/conformance/redis.test.ts',
    suite: 'test/conformance/steps/step.suite.ts',
  },
  { guard: 'redis-suspend-checks-signals', change: 'false', test: 'test/redis/steps.test.ts' },
  { guard: 'redis-step-consumes-signal', change: 'false', test: 'test/redis/steps.test.ts' },
  { guard: 'redis-new-job-drops-stale-checkpoints', change: 'false', test: 'test/redis/steps.test.ts' },

  // Dependencies
  {
    guard: 'enqueue-checks-finished-parents',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/dependencies/graph.suite.ts',
  },
  {
    guard: 'memory-child-waits-for-all-parents',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/dependencies/dependencies.suite.ts',
  },
  {
    guard: 'sql-retention-keeps-needed-parent',
    change: 'false',
    test: 'test/conformance/sqlite.test.ts',
    suite: 'test/conformance/dependencies/dependencies.suite.ts',
  },
  { guard: 'redis-child-waits-for-all-parents', change: 'false', test: 'test/redis/graph-model.test.ts' },
  { guard: 'resolver-keeps-failed-trigger-pending', change: 'true', test: 'test/runtime/triggers.test.ts' },
  { guard: 'resolver-fires-trigger-before-unpin', change: 'drop', test: 'test/runtime/triggers.test.ts' },
  { guard: 'redis-only-child-checks-limit', change: 'false', test: 'test/redis/dependencies.test.ts' },

  // Sub-jobs and live output
  {
    guard: 'sub-job-stays-pinned-for-caller',
    change: 'true',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/subjobs/lifetime.suite.ts',
  },
  {
    guard: 'sub-jobs-respect-concurrency',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/subjobs/invoke.suite.ts',
  },
  {
    guard: 'redis-output-ignores-resent-chunk',
    change: 'true',
    test: 'test/conformance/redis.test.ts',
    suite: 'test/conformance/live-output/output-protocol.suite.ts',
  },

  // Topics
  { guard: 'sql-new-partition-waits-for-old-jobs', change: 'true', test: 'test/postgres/topic.test.ts' },
  { guard: 'postgres-detects-partition-conflict', change: 'false', test: 'test/postgres/topic.test.ts' },
  { guard: 'redis-next-in-partition-checks-lease', change: 'false', test: 'test/lua/topic-next.test.ts' },
  {
    guard: 'redis-new-partition-waits-for-old-jobs',
    change: 'drop',
    test: 'test/conformance/redis.test.ts',
    suite: 'test/conformance/topics/topic.suite.ts',
  },

  // Schedules
  {
    guard: 'memory-schedule-checks-revision',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/schedules/schedule.suite.ts',
  },
  {
    guard: 'sql-rejected-tick-rolls-back',
    change: 'drop',
    test: 'test/conformance/sqlite.test.ts',
    suite: 'test/conformance/schedules/schedule-fire.suite.ts',
  },
  { guard: 'redis-tick-enqueues-pending-jobs', change: 'false', test: 'test/redis/schedule.test.ts' },
  { guard: 'redis-tick-enqueues-once', change: 'true', test: 'test/redis/schedule.test.ts' },

  // Streams
  { guard: 'lost-partition-aborts-handler', change: 'drop', test: 'test/runtime/consumers.test.ts' },
  {
    guard: 'consumer-stops-at-failed-event',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/streams/consume.suite.ts',
  },
  {
    guard: 'consumer-reports-missed-events',
    change: 'drop',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/streams/consume.suite.ts',
  },
  {
    guard: 'stream-ack-checks-epoch',
    change: 'false',
    test: 'test/conformance/sqlite.test.ts',
    suite: 'test/conformance/streams/stream.suite.ts',
  },
  {
    guard: 'redis-stream-ack-checks-epoch',
    change: 'false',
    test: 'test/conformance/redis.test.ts',
    suite: 'test/conformance/streams/stream.suite.ts',
  },
  {
    guard: 'redis-publish-deduplicates-resend',
    change: 'false',
    test: 'test/conformance/redis.test.ts',
    suite: 'test/conformance/streams/stream.suite.ts',
  },
  { guard: 'redis-feed-relays-once', change: 'true', test: 'test/redis/feed.test.ts' },
  { guard: 'redis-feed-ack-refuses-dependencies', change: 'false', test: 'test/redis/dependencies.test.ts' },
  { guard: 'postgres-publish-locks-partition', change: 'drop', test: 'test/postgres/stream.test.ts' },

  // Deduplication on the SQL stores
  {
    guard: 'sql-follow-up-takes-over-key',
    change: 'false',
    test: 'test/conformance/sqlite.test.ts',
    suite: 'test/conformance/deduplication/debounce.suite.ts',
  },
  {
    guard: 'sql-resend-keeps-newer-input',
    change: 'false',
    test: 'test/conformance/sqlite.test.ts',
    suite: 'test/conformance/deduplication/debounce.suite.ts',
  },
  { guard: 'postgres-ack-skips-locked-key', change: 'drop', test: 'test/postgres/deduplication.test.ts' },

  // Flow control per key in the memory store
  {
    guard: 'memory-claim-checks-indexed-key',
    change: 'true',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/limits/key-limits.suite.ts',
  },
  {
    guard: 'memory-start-takes-key-token',
    change: 'false',
    test: 'test/conformance/memory.test.ts',
    suite: 'test/conformance/limits/key-limits.suite.ts',
  },

  // Batches
  { guard: 'one-aborted-job-does-not-abort-its-batch', change: 'false', test: 'test/runtime/batches.test.ts' },
  { guard: 'batch-error-is-never-permanent', change: 'true', test: 'test/pool/batches.test.ts' },

  // Transactions
  { guard: 'enqueue-requires-open-transaction', change: 'drop', test: 'test/transactional/synchronous.test.ts' },
  { guard: 'sqlite-transaction-checks-database', change: 'drop', test: 'test/transactional/synchronous.test.ts' },
  {
    guard: 'step-transaction-waits-for-commit',
    change: 'true',
    test: 'test/conformance/postgres.test.ts',
    suite: 'test/conformance/steps/step-transaction.suite.ts',
  },
]
