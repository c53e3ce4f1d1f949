/** Bugs planted in what stores do for schedules: a tick and its jobs, whoever dies between them. */
const REDIS = 'src/backends/redis/schedules/schedule.js'
const REDIS_FAULTS = 'test/redis/schedule.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const SCHEDULE_STORE_MUTANTS = [
  {
    name: 'schedule-jobs-forgotten-before-they-are-enqueued',
    file: REDIS,
    find: 'const { results } = await enqueue(context,',
    replace: `await context.session.runShared('schedule_confirm', all.flatMap(({ name }) => [name, '', 0]));
        const { results } = await enqueue(context,`,
    suites: [REDIS_FAULTS],
  },
  {
    name: 'schedule-jobs-left-to-nobody',
    file: REDIS,
    find: 'if (names.size > 0)',
    replace: 'if (false)',
    suites: [REDIS_FAULTS],
  },
  {
    name: 'schedule-jobs-enqueued-again-after-their-time',
    file: 'src/lua/script/schedule_change.lua',
    find: "and redis.call('HEXISTS', schedule_jobs, name) == 1",
    replace: '',
    suites: [REDIS_FAULTS],
  },
  {
    name: 'schedule-keeps-half-of-a-refused-tick',
    file: 'src/backends/sql/schedules/schedule.js',
    find: "yield* change('savepoint_undo', [{}]);",
    replace: '',
    suites: ['test/conformance/sqlite.test.ts'],
    only: '83 a tick with jobs for two lanes',
  },
  {
    name: 'schedule-tick-is-stored-by-halves',
    file: 'src/backends/sql/schedules/schedule.js',
    find: 'yield* atomically(() => apply(batch))',
    replace: 'yield* apply(batch)',
    suites: ['test/postgres/schedule.test.ts'],
  },
]
