// Publishes numbered events in batches, with customer keys that no other producer uses, and records their positions.
// Rejected or unacknowledged events are published again, also after a restart.
import { openSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, say } from '../store.mjs'

const [ledger, name, options] = args
const { stream, from, to, batch, everyMs, customers } = JSON.parse(options)
const file = openSync(ledger, 'a')
const hf = await connect()
const log = hf.stream(stream)
say('ready')
for (let n = from; n < to; n += batch) {
  const events = Array.from({ length: Math.min(batch, to - n) }, (_, index) => ({
    type: 'numbered',
    value: { name, n: n + index },
    key: `${name}-${(n + index) % customers}`,
  }))
  for (;;) {
    try {
      const places = await log.publishMany(events)
      writeSync(file, `published ${name} ${n} ${places.map((at) => `${at.partition}:${at.offset}`).join(' ')}\n`)
      break
    } catch (error) {
      if (!error.retryable) throw error
    }
  }
  await setTimeout(everyMs)
}
say('done')
