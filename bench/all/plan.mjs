// The measurements of --all, and the rows of docs/performance.md that they feed.

const CORE_SHARE = '% of a server core'

/** An id is the store, the scenario and an optional variant. `second` adds a line for an extra figure of the same runs. */
function row(id, label, options, second) {
  const [store, scenario] = id.split('/')
  return { id, store, scenario, label, second, options }
}

/** A row that counts calls also shows the server's CPU time, because calls differ in cost. */
function callsRow(id, label, options) {
  return row(id, label, options, { label, key: `${id.split('/')[2]}.serverCpu`, unit: CORE_SHARE })
}

/** A row of a feature that no peer has. It is compared with an extra figure of the same runs, without the feature. */
const featureRow = (id, label, options, baseline) => ({ ...row(id, label, options), baseline })

const BULLMQ = '--peer bullmq-defaults'
const GRAPHILE = '--peer graphile-worker'
const QUIET = 'backlog without progress and log'
const STEADY = '100 jobs a second, new worker'
const EMPTY = 'empty jobs, deleted at once'
const LATENCY = 'latency from another process'
const LIFE = 'backlog of 5,000, from enqueue to ack'
const LOW_RATE = '5 jobs a second from another process'
const COLD = 'cold producer, until its first enqueue'
const NETWORK_LATENCY = `${LATENCY}, 20 ms away`

const WARM = `--mode warm --jobs 3000 ${BULLMQ}`
const FIVE_A_SECOND = '--mode separate --rate 5 --seconds 10'
const NETWORK = '--rtt 20 --jobs 20 --cold'

const LARGE = '--payload 800000'
const PROCESSES = '--isolation process'
const PISCINA = '--peer piscina'

const ONE_BUSY_QUEUE = `--workloads backlog --workers 1 --queues 20 ${BULLMQ}`
const DISTANT = '20 queues, 20 ms away'
const SHORT_JOBS = `--rtt 20 --work 2 ${ONE_BUSY_QUEUE}`
const UNBATCHED = '20 workers with one slot'
const ONE_SLOT = '--workers 20 --concurrency 1'
const HUNDRED = `--workers 100 ${BULLMQ}`

/** The rows are chosen by what users decide by, not by how well Holdfast does in them. */
export const PLAN = [
  row('redis/media/single', '800 kB, from enqueue to archive', BULLMQ),
  row('redis/media/cluster', '800 kB, from enqueue to archive, Cluster', `--cluster ${BULLMQ}`),
  row('redis/compute/small', '4 kB, threads, before archiving', BULLMQ),
  row('redis/compute/large', '800 kB, threads, before archiving', `${LARGE} ${BULLMQ}`),
  row('redis/compute/small-process', '4 kB, processes, before archiving', `${PROCESSES} ${BULLMQ}`),
  row('redis/compute/small-needs', '4 kB, processes with `needs`, before archiving', `${PROCESSES} --needs ${BULLMQ}`),
  row(
    'redis/compute/large-process',
    '800 kB, processes, before archiving',
    `${LARGE} --jobs 200 ${PROCESSES} ${BULLMQ}`,
  ),
  row('postgres/compute/small', '4 kB, threads', `--jobs 500 ${PISCINA}`),
  row('postgres/compute/large', '800 kB, threads', `${LARGE} --jobs 200 ${PISCINA}`),
  row(
    'postgres/compute/large-blobs',
    '800 kB, threads, blob store in a local folder',
    `${LARGE} --jobs 200 --blobs ${PISCINA}`,
  ),
  row('sqlite/compute/small', '4 kB, threads', `--jobs 500 ${PISCINA}`),
  row('sqlite/compute/large', '800 kB, threads', `${LARGE} --jobs 200 ${PISCINA}`),
  row('redis/everyday/warm', 'warm worker, with the archive', WARM, {
    label: 'memory per retained job, with the archive',
    key: 'finishedBytes',
    unit: 'bytes',
  }),
  row('redis/everyday/retain-1000', 'warm worker, last 1,000 jobs retained', `--retain 1000 ${WARM}`),
  row('redis/everyday/retain-6000', 'warm worker, last 6,000 jobs retained', `--retain 6000 ${WARM}`),
  row('redis/everyday/backlog', 'backlog of 10,000, with the archive', `--jobs 10000 ${BULLMQ}`),
  row('redis/everyday/life', 'backlog of 5,000, from enqueue to archive', `--mode life --jobs 5000 ${BULLMQ}`),
  row(
    'redis/everyday/schema',
    'backlog of 5,000 with a schema, from enqueue to archive',
    `--mode life --jobs 5000 --schema ${BULLMQ}`,
  ),
  row('redis/everyday/steady', STEADY, `--mode steady --seconds 10 ${BULLMQ}`, {
    label: `latency at ${STEADY}`,
    key: 'p50',
    unit: 'ms p50',
  }),
  row('redis/everyday/low-rate', LOW_RATE, `${FIVE_A_SECOND} --settle 30 --together ${BULLMQ}`),
  row('redis/cold-producer', COLD, BULLMQ),
  row('redis/everyday/idle', 'memory of an idle worker', `--mode idle --seconds 30 --together ${BULLMQ}`),
  row('postgres/everyday/defaults', 'backlog of 5,000', '--jobs 5000 --peer graphile-worker-defaults'),
  row('postgres/everyday/bullmq', 'backlog of 5,000', `--jobs 5000 ${BULLMQ}`),
  row('postgres/everyday/backlog', 'backlog', GRAPHILE),
  row('postgres/everyday/quiet', QUIET, `--quiet ${GRAPHILE}`),
  row('postgres/everyday/pg-boss', QUIET, '--quiet --peer pg-boss'),
  row('postgres/everyday/life', LIFE, `--mode life --jobs 5000 ${GRAPHILE}`),
  row('postgres/everyday/steady', STEADY, `--mode steady --seconds 10 ${GRAPHILE}`),
  row('postgres/everyday/low-rate', `${LOW_RATE}, new worker`, `${FIVE_A_SECOND} ${GRAPHILE}`),
  row('postgres/everyday/low-rate-pooler', `${LOW_RATE}, new worker, through PgBouncer`, `${FIVE_A_SECOND} --pooler`),
  row('postgres/cold-producer', COLD, '--peer graphile-worker-defaults'),
  row('sqlite/everyday/backlog', 'backlog of 5,000', '--jobs 5000'),
  row(
    'redis/fleet/unbatched',
    UNBATCHED,
    `--workloads below-limit,unbatched ${ONE_SLOT} --work 50 --jobs 600 --fsync everysec ${BULLMQ}`,
    { label: `${UNBATCHED}, rate limit not reached`, key: 'below-limit.jobCpu', unit: 'ms of server CPU/job' },
  ),
  row(
    'redis/fleet/logging',
    `${UNBATCHED}, a log line but no progress, before archiving`,
    `--workloads logging ${ONE_SLOT} --work 50 --jobs 1000 --fsync everysec ${BULLMQ}`,
  ),
  featureRow(
    'redis/fleet/named-limit',
    `${UNBATCHED}, 80 jobs/s with a \`ctx.take\`, before archiving`,
    `--workloads paced,named-limit ${ONE_SLOT} --work 200 --rate 80 --fsync everysec`,
    { name: 'Holdfast without the take', key: 'paced.jobCpu' },
  ),
  row('redis/fleet/network', DISTANT, `--rtt 20 ${ONE_BUSY_QUEUE}`),
  row('redis/fleet/network-prefetch', `${DISTANT}, 2 ms jobs, prefetched by default`, SHORT_JOBS),
  row('redis/fleet/network-no-prefetch', `${DISTANT}, 2 ms jobs, \`prefetch: 0\``, `--prefetch 0 ${SHORT_JOBS}`),
  row('redis/fleet/cluster', '20 queues, Cluster 2 ms away', `--cluster --rtt 2 ${ONE_BUSY_QUEUE}`),
  row('redis/fleet/idle', 'each of 100 idle workers', `--workloads idle --seconds 10 ${HUNDRED}`, {
    label: 'all 100 idle workers',
    key: 'idle.serverCpu',
    unit: CORE_SHARE,
  }),
  callsRow(
    'redis/fleet/limited-work',
    '100 workers, 200 ms jobs, limited to 50 jobs/s',
    `--workloads limited-work --work 200 --rate 50 ${HUNDRED}`,
  ),
  callsRow('redis/fleet/delayed', '100 workers, 3 delayed jobs/s', `--workloads delayed --rate 3 ${HUNDRED}`),
  callsRow('postgres/fleet/plain', '30 workers, 3 jobs/s', `--workloads plain --rate 3 --workers 30 ${BULLMQ}`),
  row('redis/process', EMPTY, '--jobs 70000 --peer bullmq'),
  row('postgres/process', EMPTY, `--jobs 50000 ${GRAPHILE}`),
  row('redis/enqueue-one', 'enqueue, awaiting each call', '--jobs 5000 --peer bullmq'),
  row('redis/latency', LATENCY, '--jobs 150 --peer bee-queue'),
  row('postgres/latency', LATENCY, `--jobs 100 ${GRAPHILE}`),
  row('redis/latency/network', NETWORK_LATENCY, `${NETWORK} --peer bullmq`),
  row('postgres/latency/network', NETWORK_LATENCY, `${NETWORK} ${GRAPHILE}`),
  row('postgres/steps', 'workflow steps, 100 jobs at once', '--steps 15 --peer dbos'),
  row('postgres/steps/workflow', 'workflow steps with `workflow: true`', '--steps 15 --workflow --peer dbos'),
  row('postgres/signal', 'signal to a waiting workflow', '--jobs 50 --peer dbos'),
]

/** The smallest sizes that still show that a row runs. */
const TINY = '--jobs 64 --seconds 1 --settle 1 --steps 2 --runs 1 --cold'

export function argumentsOf({ store, scenario, options }, isTiny = false) {
  const sized = isTiny ? `${options.replace(/--retain \d+/, '--retain 100')} ${TINY}` : `${options} --runs 5`
  return `--store ${store} --scenario ${scenario} ${sized}`.split(' ')
}
