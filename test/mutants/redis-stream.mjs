/** Bugs planted in the streams of the Redis store: offsets, who may acknowledge, what pruning waits for, and what a failover leaves behind. */

const SCRIPT = 'src/lua/script'
const CONFORMANCE = 'test/conformance/redis.test.ts'
const STREAMS = 'test/redis/streams.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const REDIS_STREAM_MUTANTS = [
  {
    name: 'redis-stream-acknowledged-with-an-older-epoch',
    file: `${SCRIPT}/stream_group.lua`,
    find: "if known ~= '' and tonumber(known) ~= epoch then",
    replace: 'if false then',
    suites: [CONFORMANCE],
    only: '115 one consumer',
  },
  {
    name: 'redis-stream-offsets-given-again-after-pruning',
    file: `${SCRIPT}/stream_publish.lua`,
    find: '(state[1] or 0) + 1',
    replace: "redis.call('XLEN', events) + 1",
    suites: [CONFORMANCE],
    only: '108 each partition',
  },
  {
    name: 'redis-stream-events-sent-again-stored-twice',
    file: `${SCRIPT}/stream_publish.lua`,
    find: 'if before then',
    replace: 'if false then',
    suites: [CONFORMANCE],
    only: '108 what is published again',
  },
  {
    name: 'redis-stream-pruned-ahead-of-who-has-yet-to-come',
    file: `${SCRIPT}/stream_prune.lua`,
    find: "offset = from == 's' and start or last",
    replace: 'offset = last',
    suites: [STREAMS],
    only: 'a group goes on',
  },
  {
    name: 'redis-stream-epoch-outlives-a-failover',
    file: 'src/backends/redis/streams/held-epochs.js',
    find: 'return this.doubted.get(place) === epoch;',
    replace: 'return false;',
    suites: [STREAMS],
    only: 'after a failover',
  },
  {
    name: 'redis-feed-carried-side-by-side',
    file: 'src/backends/redis/streams/feed.js',
    find: 'const before = this.carrying.get(lane)',
    replace: "const before = this.carrying.get('')",
    suites: ['test/redis/feed.test.ts'],
    only: 'sends an event once',
  },
  {
    name: 'redis-feed-carried-twice',
    file: `${SCRIPT}/feed_relay.lua`,
    find: 'ARGV[at] > last',
    replace: 'true',
    suites: ['test/redis/feed.test.ts'],
  },
]
