// The workloads of a fleet. `run(fleet, measure)` calls `measure` once, and returns the runs whose start latency counts.
// `measure()` lasts for the `seconds` of the options, and `measure(action)` as long as the action.
import { times } from './fleet.mjs'

/** Jobs flow for this long before the measurement, so that it sees a steady state. */
const LEAD_SECONDS = 1
/** Workers take longer to adapt to due times that they compete for. */
const TIMED_LEAD_SECONDS = 3
/** The longest window of the named limit in `sides.mjs`. A take can cost more once the limit has a full history. */
const WINDOW_SECONDS = 3
const DELAY_MS = 1_000
/** Exceeds the 32 MB of a Redis queue that stay out of the archive. */
const HISTORY_JOBS = 12_000
const UNREACHED_RATE = 1_000_000
const BUSY_JOBS_PER_SECOND = 300
const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2

/** Spreads indexes evenly between 0 and 1, in the same way for every run. */
const scatter = (index) => (index * GOLDEN_RATIO) % 1

/** Jobs of equal length finish together and share their calls, which real jobs rarely do. */
const varied = (meanMs, index) => 2 * meanMs * scatter(index)

const everydayJob = (fleet, index, flags) => ({ isEveryday: true, workMs: varied(fleet.options.work, index), flags })

/** Awaits one enqueue after the other, and then the last job. */
async function runSingles(fleet, flags) {
  const jobs = times(fleet.options.jobs, (index) => fleet.newJob(everydayJob(fleet, index, flags)))
  await fleet.producer.call('addInTurn', jobs)
  await fleet.drain()
}

function addBacklog(fleet, count, fieldsOf = () => ({})) {
  const jobs = times(count, (index) => fleet.newJob(fieldsOf(index)))
  return fleet.producer.call('addMany', jobs)
}

/** Enqueues single jobs at uneven intervals, without waiting for replies, so a slow store cannot lower the rate. */
async function steady(fleet, measure, fieldsOf = () => ({}), leadSeconds = LEAD_SECONDS) {
  const { rate, seconds } = fleet.options
  const jobs = times(rate * (leadSeconds + seconds), (index) => fleet.newJob(fieldsOf(index)))
  const add = async (job, index) => {
    await fleet.host.sleep(((index + scatter(index)) * 1_000) / rate)
    await fleet.producer.call('add', job)
  }
  await Promise.all([...jobs.map(add), fleet.host.sleep(leadSeconds * 1_000).then(() => measure())])
  await fleet.drain()
  // This includes jobs that started after the measurement, which may be the slowest.
  return fleet.runs.filter(({ id }) => id >= jobs[rate * LEAD_SECONDS].id)
}

async function backlog(fleet, measure) {
  await addBacklog(fleet, fleet.options.jobs, (index) => ({ workMs: varied(fleet.options.work, index) }))
  await measure(() => fleet.drain())
  return []
}

/** Everyday jobs from single enqueues to the archive. With one slot per worker, no two jobs share a call. */
async function unbatched(fleet, measure) {
  const archive = () => fleet.options.store === 'redis' && fleet.producer.call('archive')
  const runRound = () => runSingles(fleet).then(archive)
  if (!fleet.hasHistory) {
    await addBacklog(fleet, HISTORY_JOBS, () => ({ isEveryday: true }))
    await fleet.drain().then(archive)
    // The size of the newest jobs decides how many stay out of the archive. These are larger than those of the backlog,
    // so their first round also archives part of the backlog.
    await runRound()
    fleet.hasHistory = true
  }
  await measure(runRound)
  return []
}

/** Everyday jobs whose log line travels with the ack, because they report no progress. */
async function logging(fleet, measure) {
  const runRound = () => runSingles(fleet, { onlyLogs: true })
  await runRound()
  await measure(runRound)
  return []
}

async function belowLimit(fleet, measure) {
  await fleet.producer.call('limit', UNREACHED_RATE)
  await unbatched(fleet, measure)
  await fleet.producer.call('limit', null)
  return []
}

async function limited(fleet, measure, fieldsOf) {
  const { rate, seconds } = fleet.options
  await fleet.producer.call('limit', rate)
  // The backlog must outlast the initial burst and the measurement.
  await addBacklog(fleet, rate * (seconds + TIMED_LEAD_SECONDS + 4), fieldsOf)
  // A limiter with fixed windows starts its jobs at whole seconds, so the measurement begins between two of them.
  await fleet.host.sleep(TIMED_LEAD_SECONDS * 1_000 + 500)
  await measure()
  await fleet.producer.call('limit', null)
  await fleet.drain()
  return []
}

const limitedWork = (fleet, measure) =>
  limited(fleet, measure, (index) => ({ workMs: varied(fleet.options.work, index) }))

async function scheduled(fleet, measure) {
  const ids = times(fleet.options.rate, (index) => `schedule-${index}`)
  const before = await fleet.countRuns()
  await fleet.producer.call('schedule', ids)
  await fleet.until(() => fleet.runs.length >= before + TIMED_LEAD_SECONDS * ids.length)
  await fleet.host.sleep(500)
  const first = await fleet.countRuns()
  await measure()
  await fleet.producer.call('unschedule', ids)
  return fleet.runs.slice(first)
}

/** The first queue fills every slot. Its jobs take longer in a larger fleet, so that the machine is not saturated. */
async function quiet(fleet, measure) {
  const { workers, concurrency, seconds, queues } = fleet.options
  const slots = workers * concurrency
  const meanMs = (1_000 * slots) / BUSY_JOBS_PER_SECOND
  const count = slots + BUSY_JOBS_PER_SECOND * (LEAD_SECONDS + seconds)
  await addBacklog(fleet, count, (index) => ({ workMs: varied(meanMs, index) }))
  return steady(fleet, measure, () => ({ queue: queues - 1 }))
}

const steadyWith = (fields, leadSeconds) => (fleet, measure) => steady(fleet, measure, () => fields, leadSeconds)
const delayed = steadyWith({ delay: DELAY_MS }, TIMED_LEAD_SECONDS + DELAY_MS / 1_000)

const paced = (flags) => (fleet, measure) =>
  steady(fleet, measure, (index) => everydayJob(fleet, index, flags), WINDOW_SECONDS)

/**
 * Workloads of one `kind` share a fleet. `main` names the main figure. `hasPeer` is set if BullMQ has the feature, and
 * `warmsUp` if the workload has a warm-up of its own.
 */
export const WORKLOADS = {
  idle: { main: 'idleCalls', hasPeer: true },
  plain: { kind: 'queue', main: 'calls', hasPeer: true, run: steady },
  delayed: { kind: 'queue', main: 'calls', hasPeer: true, run: delayed },
  limited: { kind: 'queue', main: 'calls', hasPeer: true, run: limited },
  'limited-work': { kind: 'queue', main: 'calls', hasPeer: true, run: limitedWork },
  scheduled: { kind: 'queue', main: 'calls', hasPeer: true, run: scheduled },
  backlog: { kind: 'queue', main: 'throughput', hasPeer: true, run: backlog },
  unbatched: { kind: 'queue', main: 'jobCpu', hasPeer: true, warmsUp: true, run: unbatched },
  'below-limit': { kind: 'queue', main: 'jobCpu', hasPeer: true, warmsUp: true, run: belowLimit },
  logging: { kind: 'queue', main: 'jobCpu', hasPeer: true, warmsUp: true, run: logging },
  paced: { kind: 'queue', main: 'jobCpu', hasPeer: true, warmsUp: true, run: paced() },
  'named-limit': { kind: 'queue', main: 'jobCpu', warmsUp: true, run: paced({ takes: true }) },
  sequences: { kind: 'queue', main: 'calls', run: steadyWith({ isOrdered: true }) },
  quiet: { kind: 'queue', main: 'p99', run: quiet },
  services: { kind: 'services', main: 'p99', run: steady },
  topics: { kind: 'topic', main: 'calls', run: steady },
  streams: { kind: 'stream', main: 'calls', run: steady },
}
