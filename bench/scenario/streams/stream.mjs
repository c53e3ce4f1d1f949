// Measures a stream with 8 partitions: publishing in batches of 100, reading in batches of 1,000, and consuming with
// one group. Stores with application transactions also publish 1 and 100 events per transaction. Each action alternates
// with the same action in native store commands.
import { connect } from '../../holdfast.mjs'
import { inputOf, perSecond, prove } from '../shared.mjs'
import { bareStream } from './bare-stream.mjs'

export const unit = { name: 'events/s published', higherIsBetter: true }
export const defaults = {
  concurrency: 8,
  jobs: { memory: 100_000, sqlite: 50_000, redis: 50_000, postgres: 50_000 },
  runs: 3,
}
const bareRate = (what) => ({ name: `${what}/s with native commands` })
const share = (what) => ({ name: `× the rate with native commands (${what})`, higherIsBetter: true })
export const extra = {
  publishBare: bareRate('events published'),
  publishOfBare: share('published'),
  read: { name: 'events/s read', higherIsBetter: true },
  readBare: bareRate('events read'),
  readOfBare: share('read'),
  consume: { name: 'events/s consumed', higherIsBetter: true },
  consumeBare: bareRate('events consumed'),
  consumeOfBare: share('consumed'),
  publishTx: { name: 'transactions/s with one event', higherIsBetter: true },
  publishTxBare: bareRate('transactions'),
  publishTxOfBare: share('transactions'),
  publishManyTx: { name: 'events/s in transactions of 100', higherIsBetter: true },
  publishManyTxBare: bareRate('events in transactions of 100'),
  publishManyTxOfBare: share('events in transactions of 100'),
}
const PARTITIONS = 8
const BATCH = 100
const PAGE = 1_000
/** The share of events that are published in their own transaction. */
const IN_TRANSACTION = 1 / 50

const partitions = Array.from({ length: PARTITIONS }, (_, partition) => partition)

async function rateOf(count, body) {
  const startedAt = performance.now()
  const done = await body()
  const elapsed = performance.now() - startedAt
  prove('stream', done, count)
  return perSecond(count, elapsed)
}

async function inBatches({ jobs, payloadBytes }, publish) {
  let done = 0
  for (let batchIndex = 0; done < jobs; batchIndex += 1) {
    const values = Array.from({ length: Math.min(BATCH, jobs - done) }, (_, index) =>
      inputOf(payloadBytes, done + index),
    )
    await publish(values, batchIndex % PARTITIONS)
    done += values.length
  }
  return done
}

async function readAll(read) {
  let done = 0
  for (const partition of partitions) {
    for (let cursor; ; ) {
      const page = await read(partition, cursor)
      if (page.values.length === 0) break
      done += page.values.length
      cursor = page.cursor
    }
  }
  return done
}

/** The measured actions, implemented with Holdfast. */
function ours(hf, stream, options) {
  return {
    publish: () =>
      inBatches(options, (values) => stream.publishMany(values.map((value) => ({ type: 'noted', value })))),
    read: () =>
      readAll(async (partition, after = 0) => {
        const events = await stream.read({ partition, after, limit: PAGE })
        return { values: events, cursor: events.at(-1)?.offset }
      }),
    async consume() {
      let done = 0
      let finish
      const isDone = new Promise((resolve) => {
        finish = resolve
      })
      const count = (events) => {
        done += events.length
        if (done >= options.jobs) finish()
      }
      await stream.consume('bench', count, { batch: PAGE, concurrency: options.concurrency })
      await isDone
      return done
    },
    publishTx: (client, value) => hf.publishTx(client, stream.name, 'noted', value),
    publishManyTx: (client, values) =>
      hf.publishManyTx(
        client,
        stream.name,
        values.map((value) => ({ type: 'noted', value })),
      ),
  }
}

/** The same actions, implemented with native store commands. */
const theirs = (bare, options) => ({
  publish: () => inBatches(options, (values, partition) => bare.publish(partition, values)),
  read: () => readAll(bare.read),
  async consume() {
    const counts = partitions.map(async (partition) => {
      let done = 0
      for (let cursor; ; ) {
        const page = await bare.read(partition, cursor)
        if (page.values.length === 0) return done
        done += page.values.length
        cursor = page.cursor
        await bare.acknowledge(partition, cursor)
      }
    })
    return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0)
  },
  publishTx: (_client, value) => bare.publish(0, [value]),
  publishManyTx: (_client, values) => bare.publish(0, values),
})

async function inTransactions(bare, publishTx, { jobs, payloadBytes }) {
  const count = Math.ceil(jobs * IN_TRANSACTION)
  return rateOf(count, async () => {
    for (let index = 0; index < count; index += 1) {
      await bare.begin()
      await publishTx(bare.client, inputOf(payloadBytes, index))
      await bare.commit()
    }
    return count
  })
}

/** Includes the following poll, which assigns the offsets on PostgreSQL. */
const inLargeTransactions = ({ bare, stream }, publishManyTx, options) =>
  rateOf(options.jobs, async () => {
    const done = await inBatches(options, async (values) => {
      await bare.begin()
      await publishManyTx(bare.client, values)
      await bare.commit()
    })
    await stream.groups()
    return done
  })

export async function run(options) {
  const hf = await connect(options.url)
  const stream = hf.stream('bench', { partitions: PARTITIONS })
  await stream.groups()
  const bare = await bareStream(options)
  const own = ours(hf, stream, options)
  const other = bare === null ? null : theirs(bare, options)
  const rates = {}
  const compare = async (name, measure) => {
    rates[name] = await measure(own[name])
    if (other === null) return
    rates[`${name}Bare`] = await measure(other[name])
    rates[`${name}OfBare`] = rates[name] / rates[`${name}Bare`]
  }
  for (const name of ['publish', 'read', 'consume']) await compare(name, (action) => rateOf(options.jobs, action))
  if (bare?.begin !== undefined) {
    await compare('publishTx', (action) => inTransactions(bare, action, options))
    await compare('publishManyTx', (action) => inLargeTransactions({ bare, stream }, action, options))
  }
  await hf.close()
  await bare?.close()
  const { publish: value, ...rest } = rates
  return { value, extra: rest }
}
