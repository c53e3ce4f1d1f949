/** Bugs planted in streams: offsets that are no counter, publishes that are stored twice, groups that anybody moves. */

const POSTGRES = 'src/backends/postgres'
const SQLITE = 'src/backends/sqlite'
const LATE = 'test/postgres/stream.test.ts'
const ON_SQLITE = 'test/conformance/sqlite.test.ts'
const ON_POSTGRES = 'test/conformance/postgres.test.ts'
const CONSUMERS = 'test/runtime/consumers.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const STREAM_MUTANTS = [
  {
    name: 'feed-hears-of-a-withdrawn-copy',
    file: `${POSTGRES}/statement/feed_withdraw.sql`,
    find: 'WHERE waiting.key',
    replace: 'WHERE false AND waiting.key',
    suites: ['test/postgres/enqueue-again.test.ts'],
    only: 'with the key null',
  },
  {
    // What is rolled back leaves a gap, and what commits late comes behind readers.
    name: 'stream-offsets-of-transactions-from-a-sequence',
    file: `${POSTGRES}/statement/event_place.sql`,
    find: 'SELECT last + nth, at, part',
    replace: 'SELECT seq, at, part',
    suites: [LATE],
    only: 'overlapping transactions',
  },
  {
    name: 'stream-publish-overtakes-what-was-committed',
    file: `${POSTGRES}/publish.js`,
    find: 'nonce, force: 0 }',
    replace: 'nonce, force: 1 }',
    suites: [LATE],
    only: 'comes before what is published after it',
  },
  {
    name: 'stream-publish-sent-again-does-not-wait-for-the-first',
    file: `${POSTGRES}/statement/part_lock.sql`,
    find: 'FOR NO KEY UPDATE',
    replace: '',
    suites: [LATE],
    only: 'sent again while the first',
  },
  {
    name: 'stream-offsets-used-again-after-pruning',
    file: `${SQLITE}/statement/part_first.sql`,
    find: 'SET first = :first',
    replace: 'SET first = :first, last = CASE WHEN :first > last THEN 0 ELSE last END',
    suites: [ON_SQLITE],
    only: 'never again what was pruned',
  },
  {
    name: 'stream-group-believes-an-older-epoch',
    file: `${POSTGRES}/statement/group_keep.sql`,
    find: 'ELSE held.epoch = wanted.epoch END',
    replace: 'ELSE true END',
    suites: [ON_POSTGRES],
    only: 'an older one can acknowledge nothing',
  },
  {
    name: 'stream-consumer-believes-an-older-epoch',
    file: 'src/backends/shared/group-changes.js',
    find: 'change.epoch !== null && change.epoch !== epoch',
    replace: 'false',
    suites: [ON_SQLITE],
    only: 'an older one can acknowledge nothing',
  },
  {
    name: 'stream-consumer-begins-what-waited-through-a-standstill',
    file: 'src/actors/streams/batch-run.js',
    find: '(await isStillHeld())',
    replace: '(!this.batch.isOver())',
    suites: [CONSUMERS],
    only: 'after they stood still',
  },
  {
    name: 'stream-consumer-runs-ahead-of-its-acknowledgements',
    file: 'src/actors/streams/partition-run.js',
    find: 'lease.unacknowledged > UNACKNOWLEDGED_MAX',
    replace: 'false',
    suites: [CONSUMERS],
    only: 'acknowledges none',
  },
]
