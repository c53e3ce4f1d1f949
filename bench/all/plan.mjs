// The rows of --all. Each is one benchmark command: [name, options, sizes for --quick, more].
// A name is the scenario plus an optional /variant. With --quick, the slower side takes 1 to 7 s on two cores.
// In `more`, the targets are `ratio` (to the other side), `rate`, `under` (an upper limit) and `least` (extra figures).
// `full` has the normal sizes.

const slots = (count, peer) => `--concurrency ${count}${peer === undefined ? '' : ` --peer ${peer}`}`
/** One run without warm-up is enough for figures that do not vary, such as sizes in bytes. */
const ONCE = '--runs 1 --cold'
const GRAPHILE = 'graphile-worker'
const HALF_OF_UNORDERED = { least: { ofUnordered: 0.5 } }
const HALF_OF_PLAIN = { least: { percentOfPlain: 50 } }
const SEQUENCES_OF_PLAIN = { least: { percentOfPlain: 50, entityPercent: 33.4 } }
const FLAT_COST = { under: 1.5 }
const HALF_OF_SEPARATE = {
  least: { ofSeparate: 0.5, liveOfSeparate: 0.5, slowOfSeparate: 0.5, stoppedOfSeparate: 0.5, smallOfSeparate: 0.5 },
}
const RUNNING_SIGNAL = ['signal-running', '', '--jobs 60 --runs 1', { under: 25 }]
const LIVE_OUTPUT = [
  ['emit', '', '--jobs 150 --runs 1', { under: 25 }],
  ['viewers', '', '--jobs 60 --runs 1 --cold'],
]

const ROWS = {
  redis: [
    ['process/100', slots(100, 'bullmq'), '--jobs 70000', { ratio: 6 }],
    ['process/10', slots(10, 'bullmq'), '--jobs 25000', { ratio: 8 }],
    ['process/1', slots(1, 'bullmq'), '--jobs 12000', { ratio: 10 }],
    ['process/kept', `${slots(100)} --keep 7d`, '--jobs 50000'],
    ['processes', '', '--jobs 150000 --runs 1'],
    ['scale', '', '--processes 16 --jobs 60000', FLAT_COST],
    ['scale/cluster', '--cluster', '--processes 16 --jobs 60000', FLAT_COST],
    ['shared-queue', '', '--jobs 30000 --runs 1', HALF_OF_SEPARATE],
    ['backlog', '', `--jobs 300000 ${ONCE}`],
    ['enqueue-one', '--peer bullmq', '--jobs 8000', { ratio: 1.5 }],
    ['enqueue-concurrent', '--peer bullmq', '--jobs 50000', { ratio: 4 }],
    ['enqueue-bulk', '--peer bullmq', '--jobs 40000', { ratio: 5 }],
    ['enqueue-bulk/bee-queue', '--peer bee-queue', '--jobs 60000', { ratio: 2 }],
    ['enqueue-unique', '--peer bullmq', '--jobs 30000', { ratio: 3 }],
    ['fair', '', '--jobs 50000', HALF_OF_PLAIN],
    ['thread-batch', '', '--jobs 12000', { least: { speedup: 5 } }],
    ['latency', '--peer bee-queue', '--jobs 250', { ratio: 0.9 }],
    ['memory', `--peer bullmq ${ONCE}`, '--jobs 50000'],
    ['idle', '', '--processes 8 --jobs 50'],
    ['threads-noop', slots(2, 'bullmq'), '--jobs 8000', { ratio: 4 }],
    ['ordered', '--peer bullmq', '--jobs 14000', HALF_OF_UNORDERED],
    ['sequence', '--peer groupmq', '--jobs 30000', { ratio: 2, ...SEQUENCES_OF_PLAIN }],
    ['sequence/kept', '--keep 7d', '--jobs 30000', SEQUENCES_OF_PLAIN],
    ['blocked-keys', '', ONCE, FLAT_COST],
    ['long-entity', ONCE, '--jobs 10000', FLAT_COST],
    ['machine', '', '--jobs 50 --runs 1', { under: 10 }],
    ['waiting-machines', '', '--jobs 10000 --seconds 5', FLAT_COST],
    ['flow', '--peer bullmq', '--jobs 2000', { ratio: 3 }],
    ['schedules', '', '--seconds 4'],
    ['stream', '', '--jobs 30000', { rate: 100_000, least: { consume: 100_000, consumeOfBare: 0.7 } }],
    ['long-stream', '', '--jobs 300000'],
    ['feed', '', '--jobs 30000 --runs 1', { least: { endsOfOff: 0.7 } }],
    ['steps', '', '--jobs 300', { rate: 20_000 }],
    ['steps-one', '', ''],
    ['resume', '', '--jobs 5'],
    ['sleepers', '', '--jobs 10000 --runs 1'],
    ['signal', '', '--jobs 200 --runs 1'],
    ['invoke-many', '--peer bullmq', '--jobs 5000', { ratio: 2 }],
    ...LIVE_OUTPUT,
    RUNNING_SIGNAL,
    ['lanes', '', '--jobs 5000 --seconds 2 --runs 1'],
  ],
  postgres: [
    ['process/100', slots(100, GRAPHILE), '--jobs 100000', { ratio: 1.5 }],
    ['process/10', slots(10, GRAPHILE), '--jobs 100000', { ratio: 1.5 }],
    ['process/1', slots(1, GRAPHILE), '--jobs 25000'],
    ['process/kept', `${slots(100, 'pg-boss')} --keep 7d`, '--jobs 60000', { ratio: 1.2 }],
    ['processes', '', '--jobs 40000 --runs 1'],
    ['scale', '', '--processes 16 --jobs 100000', FLAT_COST],
    ['shared-queue', '', '--jobs 12000 --runs 1', HALF_OF_SEPARATE],
    ['enqueue-one', `--peer ${GRAPHILE}`, '--jobs 700'],
    ['enqueue-concurrent', `--peer ${GRAPHILE}`, '--jobs 2500', { ratio: 30, full: '--jobs 5000' }],
    ['enqueue-bulk', `--peer ${GRAPHILE}`, '--jobs 20000'],
    ['fair', '', '--jobs 25000', HALF_OF_PLAIN],
    ['thread-batch', '', '--jobs 12000', { least: { speedup: 5 } }],
    ['transactional', '--peer bare', '--jobs 700', { ratio: 0.55 }],
    ['latency', `--peer ${GRAPHILE}`, '--jobs 300 --runs 1', { ratio: 0.9 }],
    ['notify', '', '--seconds 1'],
    ['held-xmin', '', '--seconds 2 --dead 100000'],
    ['steady', '', '--minutes 3 --seconds 2 --rate 5000', { full: '--minutes 3' }],
    ['ordered', '', '--jobs 10000 --runs 1', HALF_OF_UNORDERED],
    ['sequence', '--peer pg-boss --keep 7d', '--jobs 10000 --runs 1'],
    ['stream', '', '--jobs 30000 --runs 1', { rate: 30_000 }],
    ['feed', '', '--jobs 10000 --runs 1'],
    ['steps', '--peer dbos', '--steps 30', { ratio: 5, rate: 10_000 }],
    ['steps-one', '--peer dbos', '--steps 600', { ratio: 2 }],
    ['resume', '', '--jobs 5 --runs 1'],
    ['sleepers', '', '--jobs 5000 --runs 1'],
    ['signal', '--peer dbos', '--jobs 100 --runs 1'],
    ['invoke-many', '', '--jobs 3000'],
    ...LIVE_OUTPUT,
    RUNNING_SIGNAL,
    ['lanes', '--lanes 200', '--jobs 5000 --seconds 2 --runs 1'],
  ],
  sqlite: [
    ['process/100', slots(100), '--jobs 30000'],
    ['process/10', slots(10), '--jobs 30000'],
    ['process/1', slots(1), '--jobs 30000'],
    ['process/plainjob', slots(100, 'plainjob'), '--jobs 8000', { ratio: 20, full: '--jobs 30000' }],
    ['process/kept', `${slots(100)} --keep 7d`, '--jobs 15000'],
    ['enqueue-one', '--peer bare', '--jobs 1500'],
    ['enqueue-concurrent', '', '--jobs 15000'],
    ['enqueue-bulk', '', '--jobs 30000'],
    ['latency', '', '--runs 1'],
    ['memory', ONCE, '--jobs 50000'],
    ['ordered', '', '--jobs 20000 --runs 1', HALF_OF_UNORDERED],
    ['dashboard', ONCE, '--jobs 20000'],
    ['steps', '', '', { rate: 10_000 }],
    ['steps-one', '', ''],
    ['resume', '', '--jobs 5 --runs 1'],
    ['sleepers', '', '--jobs 5000 --runs 1'],
    ['signal', '', '--jobs 200 --runs 1'],
    ['invoke-many', '', '--jobs 3000'],
    ...LIVE_OUTPUT,
    RUNNING_SIGNAL,
    ['lanes', '', '--jobs 5000 --seconds 2 --runs 1'],
  ],
  memory: [
    ['process/100', slots(100), '', { rate: 500_000 }],
    ['process/10', slots(10), ''],
    ['process/1', slots(1), ''],
    ['enqueue-one', '', ''],
    ['latency', '', '--runs 1'],
    ['memory', ONCE, ''],
    ['threads-noop', slots(2, 'bare'), '--jobs 20000', { ratio: 0.9 }],
    ['threads', slots(2, 'bare'), '--jobs 40', { ratio: 0.97 }],
    ['steps', '', ''],
  ],
}

/** With --against, these rows compare the cost of a plain job in two builds. */
const AGAINST_JOBS = { redis: 60_000, postgres: 25_000, sqlite: 30_000, memory: 100_000 }
const againstRow = (store) => ['process/against', slots(100), `--jobs ${AGAINST_JOBS[store]}`, { isAgainst: true }]

export const PLAN = Object.entries(ROWS).flatMap(([store, rows]) =>
  [...rows, againstRow(store)].map(([name, options, quick, more = {}]) => {
    const { full = '', isAgainst = false, ...target } = more
    return { id: `${store}/${name}`, store, scenario: name.split('/')[0], options, quick, full, isAgainst, target }
  }),
)

/** The smallest sizes that still show that a row runs. */
const TINY = `--jobs 64 --seconds 1 --minutes 2 --rate 50 --dead 100 --processes 2 ${ONCE}`

/** The arguments of a row after its store and scenario. `size` is full, quick or tiny. */
export function argumentsOf({ scenario, options, quick, full }, size) {
  const tiny = /^(steps|resume)/.test(scenario) ? `${TINY} --steps 2` : TINY
  const sizes = { full, quick: `--quick ${quick}`, tiny }
  return `${options} ${sizes[size]}`.split(' ').filter(Boolean)
}
