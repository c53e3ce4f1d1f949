/** Bugs planted in topics: the order of a partition, what keeps it, and who runs it. */
const MEMORY = 'test/conformance/memory.test.ts'
const TOPIC = 'src/backends/memory/topics/topic.js'
const REDIS = 'test/conformance/redis.test.ts'
const HEAD_LIST = 'src/backends/sqlite/topics/head_list.sql'
const SQLITE = 'test/conformance/sqlite.test.ts'
const SIMULATION = 'test/simulation/simulation.test.ts'
const LATE = 'test/postgres/topic.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const TOPIC_MUTANTS = [
  {
    name: 'topic-head-may-run-twice-over',
    file: TOPIC,
    find: "if (head?.state !== 'queued')",
    replace: 'if (head === undefined)',
    suites: [MEMORY],
    only: 'topic',
  },
  {
    name: 'topic-head-taken-by-time',
    file: TOPIC,
    find: 'const byPlace = (a, b) => placeOf(a.row) - placeOf(b.row)',
    replace: 'const byPlace = (a, b) => a.row.runAt - b.row.runAt',
    suites: [MEMORY],
    only: 'topic',
    second: [SIMULATION],
  },
  {
    name: 'topic-partition-is-held-without-a-lease',
    edits: [
      { file: TOPIC, find: 'if (this.started !== null && !isTerminal(this.started.state))', replace: 'if (false)' },
      {
        file: TOPIC,
        find: 'new RowQueue(byPlace, ({ row }) => !isTerminal(row.state))',
        replace: "new RowQueue(byPlace, ({ row }) => row.state !== 'running' && !isTerminal(row.state))",
      },
    ],
    suites: [MEMORY],
    only: 'topic',
    second: [SIMULATION],
  },
  {
    name: 'topic-old-epoch-may-write',
    file: 'src/backends/memory/jobs/ack.js',
    find: 'if (!row.isHeldBy(settlement.token)) {',
    replace: "if (row.state !== 'running') {",
    suites: [MEMORY],
    only: 'topic',
  },
  {
    name: 'topic-epoch-of-a-counter',
    file: 'src/backends/rules.js',
    find: 'Math.max(previous + 1, storeNowUs)',
    replace: 'previous + 1',
    suites: [MEMORY],
    only: 'topic',
  },
  {
    name: 'topic-retry-sent-to-the-back',
    edits: [
      { file: HEAD_LIST, find: 'AND lease_epoch > 0', replace: "AND lease_epoch > 0 AND state = 'running'" },
      { file: HEAD_LIST, find: 'ORDER BY place, seq', replace: 'ORDER BY lease_epoch > 0, place, seq' },
    ],
    suites: [SQLITE],
    only: 'topic',
  },
  {
    name: 'topic-replay-sent-to-the-back',
    file: TOPIC,
    find: '(stood?.at ?? 0)',
    replace: 'sequence',
    suites: [MEMORY],
    only: 'topic',
  },
  {
    name: 'topic-new-partition-opens-at-once',
    file: TOPIC,
    find: '.filter(isWanted).filter(isOpen)',
    replace: '.filter(isWanted)',
    suites: [MEMORY],
    only: 'topic',
    second: [SIMULATION],
  },
  {
    name: 'topic-late-job-starts-beside-the-new-partition',
    file: 'src/backends/sql/topics/partition-queue.js',
    find: 'return !held.has(partition)',
    replace: 'return true',
    suites: [LATE],
  },
  {
    name: 'topic-late-job-of-a-drained-partition-is-lost',
    file: 'src/backends/sql/topics/partition-queue.js',
    find: 'line < (before === null ? firstLine : firstLine - PARTITIONS_MAX)',
    replace: 'false',
    suites: [LATE],
  },
  {
    name: 'topic-two-claims-around-a-late-commit-fail',
    file: 'src/backends/postgres/connection/errors.js',
    find: 'if (error.constraint === STARTED)',
    replace: 'if (false)',
    suites: [LATE],
  },
  {
    name: 'topic-partition-of-a-dead-worker-waits-for-long',
    file: 'src/core/options/config.js',
    find: 'topicReapMs: 2_500',
    replace: 'topicReapMs: 5_000',
    suites: ['test/simulation/takeover.test.ts'],
  },
  {
    name: 'topic-partitions-of-a-silent-worker-stand-still',
    file: 'src/actors/topics/partition-assignment.js',
    find: 'forgetAfterMs: DEFAULTS.ownerSilentMs',
    replace: 'forgetAfterMs: DEFAULTS.workerForgetMs',
    suites: ['test/runtime/topic-shares.test.ts'],
  },
  {
    name: 'topic-worker-leaves-without-a-word',
    file: 'src/backends/shared/freed-queues.js',
    find: 'topics?.length === 0',
    replace: 'topics === null',
    suites: ['test/runtime/topic-shares.test.ts'],
  },
  {
    name: 'topic-lua-head-that-runs-is-head-again',
    file: 'src/lua/include/topic_line.lua',
    find: 'if place and not is_running and',
    replace: 'if place and',
    suites: ['test/redis/model.test.ts'],
  },
  {
    name: 'topic-lua-next-head-starts-after-a-lease-was-lost',
    file: 'src/lua/include/topic_follow.lua',
    find: 'or not is_held(text, tokens[index])',
    replace: '',
    suites: ['test/lua/topic-next.test.ts'],
  },
  {
    name: 'topic-lua-next-head-starts-before-its-time',
    file: 'src/lua/include/topic_next.lua',
    find: "redis.call('EXISTS', heads, scheduled, retrying, deadlines, parked)",
    replace: "redis.call('EXISTS', heads, deadlines, parked)",
    suites: ['test/lua/topic-next.test.ts'],
  },
  {
    name: 'topic-lua-new-partition-opens-at-once',
    file: 'src/lua/include/topic_open.lua',
    find: 'if is_taken[number] then return false end',
    replace: '',
    suites: [REDIS],
    only: 'topic',
  },
]
