/** Bugs planted in the steps of the Redis store: who may store a record, what wakes a sleeper, and what goes with a job. */

const CONFORMANCE = 'test/conformance/redis.test.ts'
const STEPS = 'test/redis/steps.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const REDIS_STEP_MUTANTS = [
  {
    name: 'redis-step-stored-without-the-lease',
    file: 'src/lua/include/note.lua',
    find: '      letters[index] = (text or',
    replace:
      "      if records ~= '' then shelves().record(id, ARGV, first + lines, records) end\n      letters[index] = (text or",
    suites: [CONFORMANCE],
    only: '155 who has lost',
  },
  {
    name: 'redis-step-stored-twice',
    file: 'src/lua/include/shelf_write.lua',
    find: 'if number > shelf.last then',
    replace: 'if true then',
    suites: [CONFORMANCE],
    only: '155 a record that comes twice',
  },
  {
    name: 'redis-signal-slept-through',
    file: 'src/lua/include/settle_wait.lua',
    find: 'shelf.signalled > tonumber(seen)',
    replace: 'false',
    suites: [STEPS],
    only: 'in a lane a sleeper',
  },
  {
    name: 'redis-sleep-is-charged',
    file: 'src/lua/include/settle_wait.lua',
    find: "job.attempts, job.crashes = 0, '0'",
    replace: '',
    suites: [STEPS],
    only: 'in a lane a sleeper',
  },
  {
    name: 'redis-sleep-wins-over-cancellation',
    file: 'src/lua/include/settle_other.lua',
    find: " or kind == 'wait')",
    replace: ')',
    suites: [CONFORMANCE],
    only: '151 a sleeper',
  },
  {
    name: 'redis-signal-never-taken',
    file: 'src/lua/include/shelf_write.lua',
    find: "if takes ~= '' then",
    replace: 'if false then',
    suites: [STEPS],
    only: 'in a lane a sleeper',
  },
  {
    name: 'redis-signal-key-forgotten',
    file: 'src/lua/script/job_signal.lua',
    find: " or redis.call('HEXISTS', steps, field) == 1",
    replace: '',
    suites: [CONFORMANCE],
    only: '148 signals come',
  },
  {
    name: 'redis-steps-outlive-their-job',
    file: 'src/lua/include/finish.lua',
    find: 'shelves().drop(ids)',
    replace: '',
    suites: [STEPS],
    only: 'in a lane nothing is left',
  },
  {
    name: 'redis-steps-outlive-a-head',
    file: 'src/lua/include/topic_next.lua',
    find: "if redis.call('ZSCORE', stepped, id) then",
    replace: 'if false then',
    suites: [STEPS],
    only: 'in a topic nothing is left',
  },
  {
    name: 'redis-steps-of-a-live-job-swept',
    file: 'src/lua/include/shelf_drop.lua',
    find: "redis.call('HEXISTS', defs, id) == 0",
    replace: 'true',
    suites: [STEPS],
    only: 'upkeep removes',
  },
  {
    name: 'redis-steps-of-a-removed-job-inherited',
    file: 'src/lua/include/shelf_write.lua',
    find: 'if shelf.is_gone then',
    replace: 'if false then',
    suites: [STEPS],
    only: 'too much for one removal',
  },
]
