// Sends or runs debounced jobs, and records both in a ledger (O_APPEND, one write per line). The order of the lines is
// therefore the order of the events, across processes. Exits with its parent.
import { openSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const [ledger, options] = args
const { producer, worker } = JSON.parse(options)
const file = openSync(ledger, 'a')
const record = (...words) => writeSync(file, `${words.join(' ')}\n`)
const reindex = holdfast.defineJob('reindex', { maxCrashes: 1_000, retry: holdfast.retry.fixed(1_000, 10) })
const hf = await connect()

async function produce({ name, keys, callers, pauseMs }) {
  let next = 0
  const caller = async () => {
    while (next < keys.length) {
      const input = { key: keys[next], trigger: `${name}-${next}` }
      // Jobs without a wait are often running when the next trigger arrives. The others are usually replaced.
      const debounce = { key: `key-${input.key}`, ...(input.key % 2 === 0 ? { wait: 0 } : { wait: 30, maxWait: 200 }) }
      next += 1
      record('sent', input.key, input.trigger)
      await hf.enqueue(reindex, input, { debounce })
      record('accepted', input.key, input.trigger)
      await setTimeout(pauseMs)
    }
  }
  await Promise.all(Array.from({ length: callers }, caller))
}

if (producer === undefined) {
  const handler = holdfast.handle(reindex, async ({ key, trigger }, { jobId, leaseEpoch }) => {
    record('start', key, trigger, jobId, leaseEpoch)
    await setTimeout(Math.random() * 40)
    record('end', key, trigger, jobId, leaseEpoch)
  })
  await hf.worker({ handlers: [handler], ...worker })
  say('ready')
} else {
  await produce(producer)
  say('done')
}
await receivedLine('stop')
