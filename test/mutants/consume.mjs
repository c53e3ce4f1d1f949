/** Bugs planted in the consumers of streams: who has which partition, what a failure stops, and what a consumer is told. */

const RUN = 'src/actors/streams/partition-run.js'
const MEMORY = 'test/conformance/memory.test.ts'
const PROCESSES = 'test/runtime/consumers.test.ts'

/** @type {readonly import('./catalog.mjs').Mutant[]} */
export const CONSUME_MUTANTS = [
  {
    name: 'consume-tells-no-handler-that-its-partition-is-lost',
    file: RUN,
    find: 'this.batch?.abort(new HoldfastError',
    replace: 'void (new HoldfastError',
    suites: [PROCESSES],
  },
  {
    name: 'consume-takes-every-partition',
    file: 'src/actors/streams/partition-assignment.js',
    find: '(id === self.id ? [partition] : [])',
    replace: '[partition]',
    suites: [PROCESSES],
  },
  {
    name: 'consume-goes-on-behind-events-that-fail',
    file: RUN,
    find: 'if (!this.env.settings.skipsPoison)',
    replace: 'if (false)',
    suites: [MEMORY],
    only: '111 events that fail',
  },
  {
    name: 'consume-says-nothing-of-events-that-are-gone',
    file: RUN,
    find: 'this.missed += gap;',
    replace: '',
    suites: [MEMORY],
    only: '112 a consumer is told',
  },
  {
    name: 'consume-acknowledges-what-a-loop-has-left',
    file: 'src/client/streams/stream-loop.js',
    find: 'reject(signal.reason);',
    replace: 'resolve();',
    suites: [MEMORY],
    only: '111 the events of a group as a loop',
  },
]
