// Reading, lag and pruning in a stream of 10,000 events, and in the same once it has `--jobs` more: the medians of 50 calls, and long over short.
import { connect } from '../../holdfast.mjs'
import { prove } from '../shared.mjs'

export const unit = { name: 'times as long as with 10,000 events, the worst of three', higherIsBetter: false }
const EVENTS = 1_000_000
export const defaults = {
  concurrency: 1,
  jobs: { memory: EVENTS, sqlite: EVENTS, redis: EVENTS, postgres: EVENTS },
  runs: 1,
  warmUp: false,
}
const CALLS = ['read', 'lag', 'prune']
export const extra = Object.fromEntries(
  CALLS.flatMap((call) =>
    ['Short', 'Long'].map((size) => [call + size, { name: `ms a ${call}`, higherIsBetter: false }]),
  ),
)
const SHORT = 10_000
const ROUNDS = 50
const PAGE = 100

async function median(call) {
  const times = []
  for (let round = 0; round < ROUNDS; round += 1) {
    const startedAt = performance.now()
    await call(round)
    times.push(performance.now() - startedAt)
  }
  return times.sort((a, b) => a - b)[ROUNDS / 2]
}

async function timesWith(stream, count) {
  let end = 0
  for (let left = count; left > 0; left -= SHORT) {
    const events = Array.from({ length: Math.min(left, SHORT) }, (_, value) => ({ type: 'noted', value }))
    end = (await stream.publishMany(events)).at(-1).offset
  }
  const [{ offset: first }] = await stream.read({ limit: 1 })
  await stream.seek('bench', { partition: 0, offset: first + ROUNDS * PAGE })
  const read = async (round) => {
    const after = first + Math.floor(((end - first - PAGE) * round) / ROUNDS)
    prove('long-stream', (await stream.read({ after, limit: PAGE })).length, PAGE)
  }
  const times = {
    read: await median(read),
    lag: await median(() => stream.lag('bench')),
    prune: await median((round) => stream.prune({ through: first - 1 + (round + 1) * PAGE })),
  }
  prove('long-stream', (await stream.read({ limit: 1 }))[0].offset - first, ROUNDS * PAGE)
  return times
}

export async function run({ url, jobs }) {
  const hf = await connect(url)
  await timesWith(hf.stream('warm'), SHORT)
  const short = await timesWith(hf.stream('bench'), SHORT)
  const long = await timesWith(hf.stream('bench'), jobs)
  await hf.close()
  const times = CALLS.flatMap((call) => [
    [`${call}Short`, short[call]],
    [`${call}Long`, long[call]],
  ])
  return { value: Math.max(...CALLS.map((call) => long[call] / short[call])), extra: Object.fromEntries(times) }
}
