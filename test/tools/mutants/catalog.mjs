/**
 * The planted bugs (mutants). Each one disables a guard of a safety invariant: fencing, atomicity, order or no loss.
 *
 * - `guard` names a marker comment in the source. plant.mjs explains markers and the values of `change`.
 * - `test` is the title of the test in `file` that must fail. Start it with `describe` titles if it is not unique.
 * - `store` names the store if the file runs conformance suites.
 *
 * @type {readonly import('./plant.mjs').Mutant[]}
 */
export const MUTANTS = [
  // Memory backend and the rules that all backends share
  {
    guard: 'memory-reap-checks-lease',
    change: 'false',
    file: 'test/unit/backends/model/slow/explore.test.ts',
    test: 'one job, three claims, one message in flight',
  },
  {
    guard: 'memory-reap-clears-token',
    change: 'drop',
    file: 'test/unit/backends/model/slow/explore.test.ts',
    test: 'one job, three claims, one message in flight',
  },
  {
    guard: 'memory-force-cancel-clears-token',
    change: 'drop',
    file: 'test/unit/backends/model/slow/explore.test.ts',
    test: 'one job, three claims, one message in flight',
  },
  {
    guard: 'memory-cancel-skips-finished-job',
    change: 'drop',
    file: 'test/unit/backends/model/slow/explore.test.ts',
    test: 'one job, three claims, one message in flight',
  },
  {
    guard: 'memory-enqueue-deduplicates-key',
    change: 'false',
    file: 'test/unit/simulation/simulation.test.ts',
    test: 'systems are always safe, live after the last fault, and deterministic for a seed',
  },
  {
    guard: 'memory-enqueue-deduplicates-id',
    change: 'false',
    file: 'test/unit/simulation/simulation.test.ts',
    test: 'systems are always safe, live after the last fault, and deterministic for a seed',
  },
  {
    guard: 'memory-claim-counts-attempt',
    change: 'drop',
    file: 'test/unit/backends/model/slow/explore.test.ts',
    test: 'one job, three claims, one message in flight',
  },
  {
    guard: 'memory-release-refunds-attempt',
    change: 'drop',
    file: 'test/unit/backends/model/slow/explore.test.ts',
    test: 'one job, three claims, one message in flight',
  },
  {
    guard: 'memory-debounce-ignores-resend',
    change: 'false',
    file: 'test/unit/simulation/debounce.test.ts',
    test: 'no trigger is lost, no jobs overlap and no key is left: seed 1',
  },
  {
    guard: 'debounce-checks-late-first-try',
    change: 'false',
    file: 'test/unit/simulation/debounce.test.ts',
    test: 'no trigger is lost, no jobs overlap and no key is left: seed 1',
  },
  {
    guard: 'memory-debounce-skips-claimed-job',
    change: 'false',
    file: 'test/contract/deduplication/suites.test.ts',
    store: 'memory',
    test: 'debounce keys applies the jobs of one request in order',
  },
  {
    guard: 'debounce-keeps-due-job-in-place',
    change: 'false',
    file: 'test/contract/deduplication/suites.test.ts',
    store: 'memory',
    test: 'debounce keys keeps the position of a due job without a wait',
  },
  {
    guard: 'memory-edit-skips-started-job',
    change: 'false',
    file: 'test/contract/jobs/suites.test.ts',
    store: 'memory',
    test: 'update rejects a job that has started, and changes nothing',
  },
  {
    guard: 'retry-checks-max-attempts',
    change: 'false',
    file: 'test/unit/backends/rules.test.ts',
    test: 'decisions a job with no attempts left is not retried after a failure or a lease expiry',
  },
  {
    guard: 'lease-expiry-checks-max-attempts',
    change: 'false',
    file: 'test/unit/backends/rules.test.ts',
    test: 'decisions a job with no attempts left is not retried after a failure or a lease expiry',
  },

  // Failure hooks
  {
    guard: 'hook-is-not-enqueued-again',
    change: 'false',
    file: 'test/contract/hooks/suites.test.ts',
    store: 'memory',
    test: 'failure hooks: delivery does not run the hook again when a job with children expires much later',
  },
  {
    guard: 'hook-waits-for-sub-jobs',
    change: 'false',
    file: 'test/api/large/applications/applications.test.ts',
    test: 'generated applications behave as expected on the memory store in virtual time',
  },
  {
    guard: 'memory-remove-keeps-pending-hook',
    change: 'false',
    file: 'test/contract/hooks/suites.test.ts',
    store: 'memory',
    test: 'keeps a job whose hook is postponed from remove, purge and a retention count',
  },

  // Dispatcher
  {
    guard: 'dispatcher-resends-unanswered-acks',
    change: 'drop',
    file: 'test/unit/simulation/simulation.test.ts',
    test: 'systems are always safe, live after the last fault, and deterministic for a seed',
  },
  {
    guard: 'dispatcher-marks-resent-claim',
    change: 'false',
    file: 'test/unit/simulation/regressions.test.ts',
    test: "a worker marks a claim as a resend only after a lost reply, and then runs that claim's job",
  },
  {
    guard: 'unknown-outcome-marks-resend',
    change: 'false',
    file: 'test/unit/simulation/regressions.test.ts',
    test: "a worker marks a claim as a resend only after a lost reply, and then runs that claim's job",
  },
  {
    guard: 'store-call-reports-unknown-outcome',
    change: 'false',
    file: 'test/unit/simulation/regressions.test.ts',
    test: 'a call has an unknown outcome if any of its tries had one, even if the last was rejected',
  },
  {
    guard: 'worker-refuses-unsafe-prefetch',
    change: 'drop',
    file: 'test/api/worker/lease/prefetch-crash.test.ts',
    test: 'a worker never starts a last attempt from a prefetching claim',
  },
  {
    guard: 'process-runs-one-suspect',
    change: 'false',
    file: 'test/api/worker/lease/quarantine.test.ts',
    test: 'starts after the other suspects are released',
  },
  {
    guard: 'reaper-releases-refused-prefetch',
    change: 'false',
    file: 'test/api/worker/lease/prefetch-crash.test.ts',
    test: 'the reaper releases the last attempts of a prefetching claim',
  },
  {
    guard: 'dispatcher-yields-to-event-loop',
    change: 'false',
    file: 'test/api/worker/time-slice.test.ts',
    test: 'a worker that is stopped between synchronous jobs starts no more of its prefetched jobs',
  },
  {
    guard: 'crash-respects-inherited-attempts',
    change: 'false',
    file: 'test/api/worker/lease/prefetch-crash.test.ts',
    test: 'a job that inherits retry.none() runs once, and its crash dead-letters no other job',
  },
  {
    guard: 'cancelled-prefetched-job-never-starts',
    change: 'false',
    file: 'test/api/worker/prefetch.test.ts',
    test: 'a worker whose handlers become slow never runs a prefetched job that was cancelled',
  },
  {
    guard: 'aborted-attempt-never-starts',
    change: 'true',
    file: 'test/api/hostile/suites.test.ts',
    store: 'memory',
    test: 'a handler does not start after its attempt has ended in a thread ended by its deadline while the module loads, after which the next job reuses the module',
  },
  {
    guard: 'aborted-run-leaves-the-queue',
    change: 'drop',
    file: 'test/unit/actors/pool/start.isolated.test.ts',
    test: 'the start of a thread notices an abort before starting the handler, even if setup() blocked the event loop',
  },
  {
    guard: 'shutdown-aborts-running-jobs',
    change: 'drop',
    file: 'test/api/worker/suites.test.ts',
    store: 'memory',
    test: 'stop releases unfinished jobs at the stop deadline without using an attempt',
  },
  {
    guard: 'stopped-worker-withdraws-claim',
    change: 'drop',
    file: 'test/api/hostile/suites.test.ts',
    store: 'memory',
    test: 'shutdown claims nothing on a stopped worker when the store becomes available again',
  },
  {
    guard: 'failed-job-update-keeps-logs',
    change: 'drop',
    file: 'test/api/jobs/job-updates.test.ts',
    test: 'job updates are retried after a failure, and each log line is stored once',
  },

  // Leases
  {
    guard: 'reaper-runs-periodically',
    change: 'drop',
    file: 'test/unit/simulation/simulation.test.ts',
    test: 'systems are always safe, live after the last fault, and deterministic for a seed',
  },
  {
    guard: 'blocked-worker-stops-renewing',
    change: 'false',
    file: 'test/api/worker/lease/lease-keeper.test.ts',
    test: 'while the event loop is blocked leases expire after maxBlocked, and the late ack is rejected',
  },
  {
    guard: 'reaper-waits-after-pause',
    change: 'drop',
    file: 'test/api/worker/lease/lease-keeper.test.ts',
    test: 'after a gap renews leases before it starts, acknowledges, claims or reaps any job',
  },
  {
    guard: 'late-claim-verifies-lease',
    change: 'drop',
    file: 'test/api/worker/lease/lease-keeper.test.ts',
    test: 'after a gap does not start a job that another worker took while the claim reply was delayed',
  },
  {
    guard: 'lost-lease-blocks-writes',
    change: 'drop',
    file: 'test/contract/worker/suites.test.ts',
    store: 'memory',
    test: 'lease loss aborts the signal and rejects later writes and the result once a write finds the lease lost',
  },
  {
    guard: 'rejected-write-reports-lost-lease',
    change: 'drop',
    file: 'test/contract/worker/suites.test.ts',
    store: 'memory',
    test: 'lease loss aborts the signal and rejects later writes and the result once a write finds the lease lost',
  },

  // SQLite and the shared SQL code
  {
    guard: 'sqlite-release-checks-token',
    change: 'drop',
    file: 'test/unit/backends/sqlite/model.test.ts',
    test: 'gives the same replies as the memory store, seed 1',
  },
  {
    guard: 'sqlite-finish-checks-token',
    change: 'drop',
    file: 'test/unit/backends/sqlite/model.test.ts',
    test: 'gives the same replies as the memory store, seed 1',
  },
  {
    guard: 'sqlite-renew-checks-token',
    change: 'drop',
    file: 'test/unit/backends/sqlite/model.test.ts',
    test: 'gives the same replies as the memory store, seed 1',
  },
  {
    guard: 'sql-enqueue-withdraws-duplicate',
    change: 'drop',
    file: 'test/unit/backends/postgres/enqueue-resend.test.ts',
    test: 'a resend during a concurrent finish creates no duplicate (idempotency key: null)',
  },

  // PostgreSQL
  {
    guard: 'postgres-ack-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/connection/statement.test.ts',
    test: 'PostgreSQL statements ack-and-claim rejects the token of an earlier claim, even if that claim recorded no attempt',
  },
  {
    guard: 'postgres-scan-position-expires',
    change: 'false',
    file: 'test/unit/backends/postgres/plans/scan-position.test.ts',
    test: 'claims a late commit and a released job within a second, ahead of a backlog',
  },
  {
    guard: 'postgres-retry-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/model.test.ts',
    test: 'returns the same replies as the memory store, seed 1',
  },
  {
    guard: 'postgres-release-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/model.test.ts',
    test: 'returns the same replies as the memory store, seed 1',
  },
  {
    guard: 'postgres-requeue-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/model.test.ts',
    test: 'returns the same replies as the memory store, seed 1',
  },
  {
    guard: 'postgres-renew-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/model.test.ts',
    test: 'returns the same replies as the memory store, seed 1',
  },
  {
    guard: 'postgres-job-update-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/model.test.ts',
    test: 'returns the same replies as the memory store, seed 1',
  },
  {
    guard: 'postgres-row-update-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/short-log.test.ts',
    test: 'rejects the update of an earlier lease',
  },
  {
    guard: 'postgres-short-log-skips-resent-lines',
    change: 'drop',
    file: 'test/unit/backends/postgres/short-log.test.ts',
    test: 'stores resent lines once',
  },
  {
    guard: 'postgres-finish-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/model.test.ts',
    test: 'returns the same replies as the memory store, seed 1',
  },
  {
    guard: 'postgres-delete-checks-token',
    change: 'drop',
    file: 'test/contract/worker/suites.test.ts',
    store: 'postgres',
    test: 'lease rejects the token of a claim that was released unstarted, with any retention',
  },
  {
    guard: 'postgres-reap-checks-expiry',
    change: 'drop',
    file: 'test/unit/backends/postgres/model.test.ts',
    test: 'returns the same replies as the memory store, seed 1',
  },
  {
    guard: 'postgres-token-reset-checks-token',
    change: 'drop',
    file: 'test/unit/backends/postgres/connection/statement.test.ts',
    test: 'PostgreSQL statements clearing a reaped token does not clear the token of a later claim',
  },
  {
    guard: 'postgres-limited-claim-locks-queue',
    change: 'drop',
    file: 'test/unit/backends/postgres/policy.test.ts',
    test: 'serializes claims under a limit, so that each counts the jobs of the previous one',
  },
  {
    guard: 'sql-claim-skips-blocked-key',
    change: 'false',
    file: 'test/unit/backends/postgres/shared-key-flow.test.ts',
    test: 'SQLite starts no job of a paused key, and keeps run order across 400 resumed keys',
  },
  {
    guard: 'sql-late-hint-reopens-keys',
    change: 'drop',
    file: 'test/unit/backends/postgres/key-flow.test.ts',
    test: 'finds a job that commits after its queue has stopped being fair',
  },
  {
    guard: 'postgres-reports-partial-write',
    change: 'false',
    file: 'test/unit/backends/postgres/connection/runner.test.ts',
    test: 'reports unknown for a failure after a write',
  },
  {
    guard: 'postgres-batch-deduplicates-id',
    change: 'false',
    file: 'test/unit/backends/postgres/enqueue.test.ts',
    test: 'does not duplicate an existing unfinished or finished job',
  },
  {
    guard: 'postgres-partition-change-waits-for-readers',
    change: 'drop',
    file: 'test/unit/backends/postgres/maintenance/backup.test.ts',
    test: 'requests no lock on the archive while a long transaction uses it, and changes the partitions later',
  },
  {
    guard: 'postgres-partition-drop-waits-for-dump',
    change: 'false',
    file: 'test/unit/backends/postgres/maintenance/backup.test.ts',
    test: 'keeps an expired partition until the end of a dump that is recognized by its locks',
  },
  {
    guard: 'postgres-partition-drop-rechecks-dump',
    change: 'drop',
    file: 'test/unit/backends/postgres/maintenance/backup.test.ts',
    test: 'keeps an expired partition if a dump starts while its records are counted',
  },
  {
    guard: 'postgres-migration-waits-for-readers',
    change: 'drop',
    file: 'test/unit/backends/postgres/maintenance/migration-locks.test.ts',
    test: 'a migration that times out behind a reader names its session',
  },
  {
    guard: 'postgres-migration-retries-lock',
    change: 'true',
    file: 'test/unit/backends/postgres/maintenance/migration-locks.test.ts',
    test: 'a migration gives up any other lock request quickly, and tries again',
  },
  {
    guard: 'postgres-detects-rolled-back-commit',
    change: 'false',
    file: 'test/unit/backends/postgres/connection/database.test.ts',
    test: 'a transaction reports notDone if COMMIT returns ROLLBACK',
  },
  {
    guard: 'postgres-finished-transaction-rejects-queries',
    change: 'false',
    file: 'test/unit/backends/postgres/connection/database.test.ts',
    test: 'a transaction rejects queries after it has ended',
  },
  {
    guard: 'postgres-lost-reply-is-unknown',
    change: 'true',
    file: 'test/unit/backends/postgres/connection/errors.test.ts',
    test: 'driver and network errors Connection terminated unexpectedly',
  },
  {
    guard: 'postgres-late-reply-is-unknown',
    change: 'false',
    file: 'test/unit/backends/postgres/connection/errors.test.ts',
    test: 'driver and network errors a timeout has an unknown outcome only if a commit was possible',
  },

  // Redis
  {
    guard: 'redis-renew-checks-token',
    change: 'true',
    file: 'test/unit/lua/bounds.test.ts',
    test: 'fencing tokens rejects a prefix of the token (0)',
  },
  {
    guard: 'redis-reap-checks-expiry',
    change: 'drop',
    file: 'test/unit/lua/bounds.test.ts',
    test: 'exact times a lease expires at its expiry time, and not a millisecond earlier',
  },
  {
    guard: 'redis-reap-clears-token',
    change: 'drop',
    file: 'test/unit/lua/bounds.test.ts',
    test: 'fencing tokens rejects the token of a job that was reaped or force-cancelled',
  },
  {
    guard: 'redis-force-cancel-clears-token',
    change: 'drop',
    file: 'test/unit/lua/bounds.test.ts',
    test: 'fencing tokens rejects the token of a job that was reaped or force-cancelled',
  },
  {
    guard: 'redis-ack-honours-cancellation',
    change: 'false',
    file: 'test/unit/lua/script.test.ts',
    test: 'job_ack_and_claim a retry ack cancels a job whose cancellation was requested',
  },
  {
    guard: 'redis-receipt-stops-resend',
    change: 'false',
    file: 'test/unit/backends/redis/sequences.test.ts',
    test: 'stops at a failure, and its resend stores only the rest',
  },
  {
    guard: 'redis-releases-only-blocked-head',
    change: 'true',
    file: 'test/unit/backends/redis/sequences.test.ts',
    test: 'keeps a sequence blocked while its head runs, even if the head is deleted by hand',
  },
  {
    guard: 'redis-effects-need-applied-ack',
    change: 'true',
    file: 'test/contract/entities/suites.test.ts',
    store: 'redis',
    test: 'are refused after the lease was lost or the job was cancelled by force',
  },
  {
    guard: 'redis-frees-only-own-key',
    change: 'true',
    file: 'test/unit/backends/redis/deduplication.test.ts',
    test: 'with an owner that was deleted by hand the key is free, and removing the old job does not free it again',
  },
  {
    guard: 'redis-debounce-keeps-claimed-job',
    change: 'false',
    file: 'test/unit/backends/redis/deduplication.test.ts',
    test: 'the owner of a key passes it to its follow-up, and a worker is woken so that the call that completes the owner also claims the follow-up',
  },
  {
    guard: 'redis-debounce-keeps-due-job-in-place',
    change: 'false',
    file: 'test/contract/deduplication/suites.test.ts',
    store: 'redis',
    test: 'debounce keys keeps the position of a due job without a wait',
  },
  {
    guard: 'redis-debounce-ignores-resend',
    change: 'false',
    file: 'test/unit/backends/redis/deduplication.test.ts',
    test: 'debounce does not let a resent enqueue overwrite a newer input of any sender',
  },
  {
    guard: 'redis-failure-removes-lease',
    change: 'drop',
    file: 'test/unit/lua/bounds.test.ts',
    test: 'fencing tokens rejects the token of a finished attempt: k1',
  },
  {
    guard: 'redis-release-refunds-attempt',
    change: 'drop',
    file: 'test/unit/lua/bounds.test.ts',
    test: 'leftover data a release does not use an attempt, and a crash does',
  },
  {
    guard: 'redis-plain-completion-checks-token',
    change: 'false',
    file: 'test/unit/lua/job-complete.test.ts',
    test: 'declines an ack whose token does not hold the lease',
  },
  {
    guard: 'redis-plain-claim-respects-limits',
    change: 'false',
    file: 'test/unit/lua/job-complete.test.ts',
    test: 'declines a claim that reaches a limit',
  },
  {
    guard: 'redis-claim-removes-job-from-queue',
    change: 'drop',
    file: 'test/unit/lua/bounds.test.ts',
    test: 'fencing tokens gives a later attempt a higher epoch even if the clock goes back, and otherwise follows the clock',
  },
  {
    guard: 'redis-claim-skips-blocked-key',
    change: 'false',
    file: 'test/unit/backends/redis/keys.test.ts',
    test: 'claims agree with a model while policies change, seed 1',
  },
  {
    guard: 'redis-start-takes-key-token',
    change: 'false',
    file: 'test/unit/backends/redis/keys.test.ts',
    test: 'claims agree with a model while policies change, seed 1',
  },
  {
    guard: 'redis-key-pause-is-not-shortened',
    change: 'false',
    file: 'test/unit/backends/redis/keys.test.ts',
    test: 'a shorter automatic pause does not replace a longer one',
  },
  {
    guard: 'redis-batch-deduplicates-key',
    change: 'drop',
    file: 'test/unit/lua/script.test.ts',
    test: 'job_enqueue stores jobs, and returns e for an existing id and d for an existing idempotency key',
  },
  {
    guard: 'redis-enqueue-deduplicates-id',
    change: 'false',
    file: 'test/unit/lua/script.test.ts',
    test: 'job_enqueue stores jobs, and returns e for an existing id and d for an existing idempotency key',
  },
  {
    guard: 'redis-checks-permissions-before-writing',
    change: 'false',
    file: 'test/unit/lua/slow/refusal.test.ts',
    test: 'with a revoked ACL permission job_cancel leaves every job where it was',
  },
  {
    guard: 'redis-resent-claim-finds-its-jobs',
    change: 'false',
    file: 'test/unit/backends/redis/connection/calls.test.ts',
    test: "a partly applied call has outcome 'unknown' if a claim fails after its first queue returned jobs",
  },
  {
    guard: 'redis-resent-claim-reads-all-leases',
    change: 'true',
    file: 'test/unit/backends/redis/connection/calls.test.ts',
    test: 'a resent claim returns all of its own jobs and no others, regardless of the number of leases',
  },
  {
    guard: 'redis-close-drops-socket',
    change: 'drop',
    file: 'test/unit/backends/redis/connection/close.test.ts',
    test: 'closes immediately while connecting',
  },
  {
    guard: 'redis-close-ends-backoff',
    change: 'drop',
    file: 'test/unit/backends/redis/connection/close.test.ts',
    test: 'closes immediately during the reconnect backoff',
  },
  {
    guard: 'redis-rejects-replica',
    change: 'false',
    file: 'test/unit/backends/redis/connection/server-states.test.ts',
    test: 'a replica is not accepted as a primary',
  },
  {
    guard: 'redis-write-waits-for-replicas',
    change: 'false',
    file: 'test/unit/backends/redis/connection/server-states.test.ts',
    test: "a replica confirms writes with waitReplicas, and too few confirmations give outcome 'unknown'",
  },
  {
    guard: 'redis-renews-before-claiming',
    change: 'false',
    file: 'test/unit/backends/redis/connection/calls.test.ts',
    test: 'the order of calls holds claims back during a server change, but sends acks immediately',
  },
  {
    guard: 'redis-detects-failover',
    change: 'true',
    file: 'test/unit/backends/redis/connection/server-facts.test.ts',
    test: 'a server report detects a different run id or replication id',
  },
  {
    guard: 'timeout-resets-socket',
    change: 'true',
    file: 'test/unit/backends/reset-socket.test.ts',
    test: 'resets a TCP socket',
  },
  {
    guard: 'redis-reports-partial-enqueue',
    change: 'true',
    file: 'test/unit/backends/partial-outcome.test.ts',
    test: "a request has the outcome 'unknown' only if some of its calls were applied",
  },

  // Steps
  {
    guard: 'step-waits-for-checkpoint',
    change: 'drop',
    file: 'test/api/steps/suites.test.ts',
    store: 'memory',
    test: 'handler steps does not rerun a checkpointed step on any retry',
  },
  {
    guard: 'step-rejects-duplicate-name',
    change: 'false',
    file: 'test/api/steps/suites.test.ts',
    store: 'memory',
    test: 'handler steps dead-letters a job that reuses the name of a completed step',
  },
  {
    guard: 'step-numbers-continue-after-resume',
    change: 'drop',
    file: 'test/api/steps/suites.test.ts',
    store: 'memory',
    test: 'handler steps does not rerun a checkpointed step on any retry',
  },
  {
    guard: 'step-wait-keeps-its-start',
    change: 'false',
    file: 'test/api/steps/suites.test.ts',
    store: 'memory',
    test: 'handler sleeps and signal waits sleeps 400 days without a timer overflow or an early wakeup',
  },
  {
    guard: 'step-ignores-superseded-try',
    change: 'false',
    file: 'test/api/steps/steps.test.ts',
    test: 'runs steps concurrently: thread',
  },
  {
    guard: 'step-numbers-never-decrease',
    change: 'false',
    file: 'test/api/steps/steps.test.ts',
    test: 'a slow poll for signals loses no checkpoint that is written meanwhile',
  },
  {
    guard: 'memory-suspend-checks-signals',
    change: 'true',
    file: 'test/contract/steps/suites.test.ts',
    store: 'memory',
    test: "step protocol never misses a signal that races with the job's suspension",
  },
  {
    guard: 'memory-step-consumes-signal',
    change: 'false',
    file: 'test/contract/steps/suites.test.ts',
    store: 'memory',
    test: 'step protocol retains a signal until it is consumed, and wakes a job that waits for it',
  },
  {
    guard: 'redis-checkpoint-is-stored-once',
    change: 'true',
    file: 'test/contract/steps/suites.test.ts',
    store: 'redis',
    test: 'step protocol keeps the first version of a checkpoint that is sent twice',
  },
  {
    guard: 'redis-suspend-checks-signals',
    change: 'false',
    file: 'test/unit/backends/redis/steps.test.ts',
    test: 'in a queue wakes a suspended job by signal, promotion or time, and blocks only its partition meanwhile',
  },
  {
    guard: 'redis-step-consumes-signal',
    change: 'false',
    file: 'test/unit/backends/redis/steps.test.ts',
    test: 'in a queue wakes a suspended job by signal, promotion or time, and blocks only its partition meanwhile',
  },
  {
    guard: 'redis-new-job-drops-stale-checkpoints',
    change: 'false',
    file: 'test/unit/backends/redis/steps.test.ts',
    test: 'defers large removals to maintenance, and hides the leftovers from a later job with the same id',
  },

  // Dependencies
  {
    guard: 'enqueue-checks-finished-parents',
    change: 'drop',
    file: 'test/contract/dependencies/suites.test.ts',
    store: 'memory',
    test: "graph detects a parent that finishes during the child's enqueue, without a worker",
  },
  {
    guard: 'memory-child-waits-for-all-parents',
    change: 'false',
    file: 'test/contract/dependencies/suites.test.ts',
    store: 'memory',
    test: 'dependency protocol releases the children of a completed parent, either atomically or by notification',
  },
  {
    guard: 'sql-retention-keeps-needed-parent',
    change: 'false',
    file: 'test/contract/dependencies/suites.test.ts',
    store: 'sqlite',
    test: 'dependency protocol retains a finished parent and its output while a child waits, although its retention is zero',
  },
  {
    guard: 'redis-child-waits-for-all-parents',
    change: 'false',
    file: 'test/unit/backends/redis/graph-model.test.ts',
    test: 'processes random graphs like the memory store, seed 1',
  },
  {
    guard: 'resolver-keeps-failed-trigger-pending',
    change: 'true',
    file: 'test/unit/actors/features/triggers.test.ts',
    test: 'the dependency resolver runs failing triggers once per reaper run, keeps them pending, and runs the triggers behind them',
  },
  {
    guard: 'resolver-fires-trigger-before-unpin',
    change: 'drop',
    file: 'test/unit/actors/features/triggers.test.ts',
    test: 'the dependency resolver keeps an expired job until its trigger has run and no longer needs it',
  },

  // Sub-jobs and live output
  {
    guard: 'sub-job-stays-pinned-for-caller',
    change: 'true',
    file: 'test/contract/subjobs/suites.test.ts',
    store: 'memory',
    test: 'the lifetime of sub-jobs needs no retention, and leaves no job behind with keepCompleted: 0',
  },
  {
    guard: 'replay-resumes-sub-jobs',
    change: 'false',
    file: 'test/api/large/applications/applications.test.ts',
    test: 'generated applications behave as expected on the memory store in virtual time',
  },
  {
    guard: 'sub-jobs-respect-concurrency',
    change: 'false',
    file: 'test/api/subjobs/suites.test.ts',
    store: 'memory',
    test: 'sub-jobs starts at most `concurrency` sub-jobs, in order, when two clients run them',
  },
  {
    guard: 'redis-output-ignores-resent-chunk',
    change: 'true',
    file: 'test/contract/live-output/suites.test.ts',
    store: 'redis',
    test: 'live output protocol returns the chunks after a position, and ignores chunks that are sent again',
  },

  // Topics
  {
    guard: 'postgres-late-job-waits-for-new-partition',
    change: 'drop',
    file: 'test/unit/backends/postgres/topic.test.ts',
    test: 'a job committed late from before a repartition does not overlap another (drained: false)',
  },
  {
    guard: 'postgres-detects-partition-conflict',
    change: 'false',
    file: 'test/unit/backends/postgres/topic.test.ts',
    test: 'if two claims see different heads around a late commit, one retries',
  },
  {
    guard: 'redis-new-partition-waits-for-old-jobs',
    change: 'drop',
    file: 'test/contract/topics/suites.test.ts',
    store: 'redis',
    test: 'topic preserves the order of every key when a topic is repartitioned',
  },

  // Sequences and entities
  {
    guard: 'memory-only-head-releases-next-job',
    change: 'drop',
    file: 'test/unit/simulation/sequences.test.ts',
    test: 'sequenced jobs, messages and timers take effect once and in order',
  },
  {
    guard: 'memory-receipt-stops-resend',
    change: 'false',
    file: 'test/unit/simulation/sequences.test.ts',
    test: 'sequenced jobs, messages and timers take effect once and in order',
  },
  {
    guard: 'entity-skips-replaced-timer',
    change: 'false',
    file: 'test/unit/simulation/sequences.test.ts',
    test: 'sequenced jobs, messages and timers take effect once and in order',
  },
  {
    guard: 'entity-yields-to-earlier-messages',
    change: 'false',
    file: 'test/api/entities/suites.test.ts',
    store: 'memory',
    test: 'comes before a message that was sent after its due time, also with zero retention and a codec',
  },
  {
    guard: 'sql-enqueue-stores-receipt',
    change: 'drop',
    file: 'test/unit/backends/sqlite/model.test.ts',
    test: 'gives the same replies as the memory store, seed 1',
  },
  {
    guard: 'sql-effects-need-applied-finish',
    change: 'true',
    file: 'test/system/chaos/entities.test.ts',
    test: 'entities on sqlite refuse the state, sends and timers of a worker that was frozen past its lease',
  },

  // Schedules
  {
    guard: 'memory-schedule-checks-revision',
    change: 'false',
    file: 'test/contract/schedules/suites.test.ts',
    store: 'memory',
    test: 'schedule stores a record verbatim and replaces it only from the latest revision',
  },
  {
    guard: 'sql-rejected-tick-rolls-back',
    change: 'drop',
    file: 'test/contract/schedules/suites.test.ts',
    store: 'sqlite',
    test: 'enqueues both jobs of a tick later if one queue is rate limited, without blocking other schedules',
  },
  {
    guard: 'redis-tick-enqueues-pending-jobs',
    change: 'false',
    file: 'test/unit/backends/redis/schedule.test.ts',
    test: 'stays consistent when a process dies at the change step with its reply lost',
  },
  {
    guard: 'redis-tick-enqueues-once',
    change: 'true',
    file: 'test/unit/backends/redis/schedule.test.ts',
    test: 'enqueues pending jobs immediately when the change is resent, and not again after they are gone',
  },

  // Streams
  {
    guard: 'lost-partition-aborts-handler',
    change: 'drop',
    file: 'test/api/streams/consumers.test.ts',
    test: 'consumers of one group do not acknowledge events after a pause longer than the lease',
  },
  {
    guard: 'consumer-stops-at-failed-event',
    change: 'false',
    file: 'test/api/streams/suites.test.ts',
    store: 'memory',
    test: 'retries a failing event, then stops its partition until the group seeks past it',
  },
  {
    guard: 'consumer-reports-missed-events',
    change: 'drop',
    file: 'test/api/streams/suites.test.ts',
    store: 'memory',
    test: 'reports to a consumer how many events were pruned before it read them',
  },
  {
    guard: 'stream-ack-checks-epoch',
    change: 'false',
    file: 'test/contract/streams/suites.test.ts',
    store: 'sqlite',
    test: "leases a group's partition to one consumer, and rejects acks of an earlier holder",
  },
  {
    guard: 'redis-stream-ack-checks-epoch',
    change: 'false',
    file: 'test/contract/streams/suites.test.ts',
    store: 'redis',
    test: "leases a group's partition to one consumer, and rejects acks of an earlier holder",
  },
  {
    guard: 'redis-publish-deduplicates-resend',
    change: 'false',
    file: 'test/contract/streams/suites.test.ts',
    store: 'redis',
    test: 'stores a publish once when it is resent after a lost reply',
  },
  {
    guard: 'redis-feed-relays-once',
    change: 'true',
    file: 'test/unit/backends/redis/feed.test.ts',
    test: 'relays each event exactly once when any step of the relay fails',
  },
  {
    guard: 'redis-feed-ack-refuses-dependencies',
    change: 'false',
    file: 'test/unit/backends/redis/dependencies.test.ts',
    test: 'discovers a dependency from another process in a queue that had only the feed',
  },
  {
    guard: 'postgres-publish-locks-partition',
    change: 'drop',
    file: 'test/unit/backends/postgres/stream.test.ts',
    test: 'stores a publish once if it is resent while the first try is running',
  },

  // Jobs that become due together
  {
    guard: 'redis-claim-promotes-all-due-jobs-first',
    change: 'false',
    file: 'test/contract/limits/suites.test.ts',
    store: 'redis',
    test: 'jobs that become due together are claimed by priority, and do not block other queues',
  },
  {
    guard: 'redis-fair-claim-indexes-all-due-jobs-first',
    change: 'false',
    file: 'test/contract/limits/suites.test.ts',
    store: 'redis',
    test: 'jobs that become due together give every key of a fair queue its turn in the first round',
  },
  {
    guard: 'sqlite-claim-promotes-all-due-jobs-first',
    change: 'false',
    file: 'test/contract/limits/suites.test.ts',
    store: 'sqlite',
    test: 'jobs that become due together are claimed by priority, and do not block other queues',
  },
  {
    guard: 'postgres-claim-promotes-all-due-jobs-first',
    change: 'false',
    file: 'test/contract/limits/suites.test.ts',
    store: 'postgres',
    test: 'jobs that become due together are claimed by priority, and do not block other queues',
  },
  {
    guard: 'sql-fair-claim-indexes-all-due-jobs-first',
    change: 'false',
    file: 'test/contract/limits/suites.test.ts',
    store: 'sqlite',
    test: 'jobs that become due together give every key of a fair queue its turn in the first round',
  },

  // Deduplication on the SQL stores
  {
    guard: 'sql-follow-up-takes-over-key',
    change: 'false',
    file: 'test/contract/deduplication/suites.test.ts',
    store: 'sqlite',
    test: 'debounce keys holds one follow-up until the started job has finished',
  },
  {
    guard: 'sql-resend-keeps-newer-input',
    change: 'false',
    file: 'test/contract/deduplication/suites.test.ts',
    store: 'sqlite',
    test: 'debounce keys ignores a resend that was already applied or superseded',
  },
  {
    guard: 'postgres-ack-skips-locked-key',
    change: 'drop',
    file: 'test/system/stores/postgres/deduplication.test.ts',
    test: 'an open transaction that ends with COMMIT does not block the ack of the owner, whose follow-up starts afterwards',
  },

  // Key limits during a rolling deploy
  {
    guard: 'redis-claim-indexes-jobs-of-earlier-release',
    change: 'true',
    file: 'test/unit/lua/limit.test.ts',
    test: 'jobs that an earlier release parked are found, and are not overtaken while the index is rebuilt',
  },

  // Flow control per key in the memory store
  {
    guard: 'memory-claim-checks-indexed-key',
    change: 'true',
    file: 'test/contract/limits/suites.test.ts',
    store: 'memory',
    test: 'key limits in an ordinary queue gives each key its own rate limit, and none to jobs without a key',
  },
  {
    guard: 'memory-start-takes-key-token',
    change: 'false',
    file: 'test/contract/limits/suites.test.ts',
    store: 'memory',
    test: 'key limits in an ordinary queue gives each key its own rate limit, and none to jobs without a key',
  },

  // Batches
  {
    guard: 'one-aborted-job-does-not-abort-its-batch',
    change: 'false',
    file: 'test/api/worker/batches.test.ts',
    test: 'aborts keeps the batch running when one job is cancelled, loses its lease or passes its deadline',
  },
  {
    guard: 'waiting-batch-checks-pause',
    change: 'true',
    file: 'test/api/worker/batches.test.ts',
    test: 'a pause from another process releases a batch that waited for a slot',
  },
  {
    guard: 'last-attempts-get-no-extra-batch-room',
    change: 'false',
    file: 'test/api/worker/batches.test.ts',
    test: 'gathering holds a bounded number of jobs on their last attempt when every job has its own key',
  },
  {
    guard: 'last-attempts-log-their-wait',
    change: 'false',
    file: 'test/api/worker/lease/prefetch-crash.test.ts',
    test: 'a batch that is still filling survives a crash',
  },
  {
    guard: 'batch-error-is-never-permanent',
    change: 'true',
    file: 'test/system/pool/batches.test.ts',
    test: 'a batch handler (inline) dead-letters for a thrown PermanentError only a job that ran alone',
  },

  // Live output
  {
    guard: 'output-resumes-at-named-call',
    change: 'true',
    file: 'test/api/large/applications/applications.test.ts',
    test: 'generated applications behave as expected on the memory store in virtual time',
  },

  // Transactions
  {
    guard: 'enqueue-requires-open-transaction',
    change: 'drop',
    file: 'test/system/stores/transactional/synchronous.test.ts',
    test: 'enqueueTx on a better-sqlite3 Database rejects instead of throwing when no transaction is open',
  },
  {
    guard: 'sqlite-transaction-checks-database',
    change: 'drop',
    file: 'test/system/stores/transactional/synchronous.test.ts',
    test: 'enqueueTx on a better-sqlite3 Database throws when the store does not support transactions or uses another database',
  },
  {
    guard: 'step-transaction-waits-for-commit',
    change: 'true',
    file: 'test/contract/steps/suites.test.ts',
    store: 'postgres',
    test: 'handler transactions inline: writes the row exactly once despite failures',
  },
]
