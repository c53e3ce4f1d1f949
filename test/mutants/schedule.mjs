/** Bugs planted in schedules: whose clock counts, what is made up for, and who of many makes the job. */
const LOOK = 'src/schedules/evaluate.js'
const LOOKS = 'test/model/schedule-look.test.ts'
const TICKS = 'test/model/schedule-tick.test.ts'
const MEMORY = 'test/conformance/memory.test.ts'
const RUNTIME = 'test/runtime/schedules.test.ts'
const SIMULATION = 'test/simulation/schedules.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const SCHEDULE_MUTANTS = [
  {
    name: 'schedule-ticks-by-the-clock-of-the-process',
    file: 'src/actors/schedules/firing.js',
    find: 'const now = Math.min(nowMs, until ?? nowMs)',
    replace: 'const now = backend.clock.now()',
    suites: [SIMULATION],
  },
  {
    name: 'schedule-catches-up-without-a-bound',
    file: LOOK,
    find: 'const left = CATCH_UP_MAX - progress.caughtUp',
    replace: 'const left = Number.POSITIVE_INFINITY',
    suites: [LOOKS],
  },
  {
    name: 'schedule-forgets-that-a-tick-waited',
    file: LOOK,
    find: 'const isMissed = wasHeld || isMissedAt(plan, first, now)',
    replace: 'const isMissed = isMissedAt(plan, first, now)',
    suites: [LOOKS],
  },
  {
    name: 'schedule-drops-a-tick-that-is-a-little-late',
    file: LOOK,
    find: 'if (lateMs <= LATE_MS.least)',
    replace: 'if (lateMs <= 0)',
    suites: [LOOKS],
  },
  {
    name: 'schedule-job-of-a-tick-has-any-id',
    file: 'src/schedules/occurrence.js',
    find: 'JSON.stringify([scheduleId, at, mark])',
    replace: 'JSON.stringify([scheduleId, at, mark, Math.random()])',
    suites: [LOOKS],
  },
  {
    name: 'schedule-times-of-day-are-steps',
    file: 'src/schedules/cron.js',
    find: "fixedTimeRule: 'no-wildcard'",
    replace: "fixedTimeRule: 'single-value'",
    suites: [TICKS],
  },
  {
    name: 'schedule-changed-by-who-has-not-seen-the-latest',
    file: 'src/backends/memory/schedules/schedules.js',
    find: 'if (revision !== from)',
    replace: 'if (false)',
    suites: [MEMORY],
    only: 'schedule',
  },
  {
    name: 'schedule-interval-counts-from-each-start',
    file: 'src/client/schedules/schedule-operations.js',
    find: 'continues && isSameRule',
    replace: 'false',
    suites: [MEMORY],
    only: 'schedules',
  },
  {
    name: 'schedule-makes-up-for-a-pause',
    file: 'src/client/schedules/schedule-operations.js',
    find: 'const nextAt = tickAfter(plan, now)',
    replace: 'const { nextAt } = progress',
    suites: [MEMORY],
    only: 'schedules',
  },
  {
    name: 'schedule-job-is-not-kept',
    file: 'src/definitions/retention.js',
    find: 'Math.max(ms, OCCURRENCE_MS)',
    replace: 'ms',
    suites: [MEMORY],
    only: 'schedules',
  },
  {
    name: 'schedule-queue-waits-for-a-poll',
    file: 'src/worker/runtime.js',
    find: 'if (schedule?.isAwaited === true)',
    replace: 'if (false)',
    suites: [RUNTIME],
  },
]
