// Times `read`, `lag` and `prune` on a stream of 10,000 events, and again after --jobs more events are published. Each
// time is the median of 50 calls. The result is the largest ratio of long stream to short stream.
import { connect } from '../../holdfast.mjs'
import { prove } from '../shared.mjs'

export const unit = { name: '× the time with 10,000 events (worst of three operations)', higherIsBetter: false }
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
    ['Short', 'Long'].map((size) => [call + size, { name: `ms per ${call} call`, higherIsBetter: false }]),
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
