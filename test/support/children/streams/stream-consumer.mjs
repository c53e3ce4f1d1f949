// Runs one consumer in each group of a stream. Records handler starts and ends, acknowledgements and lost partitions in
// a ledger (O_APPEND, one write per line).
import { openSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, holdfast, say } from '../store.mjs'

const [ledger, options] = args
const { stream, groups, ...consumerOptions } = JSON.parse(options)
const file = openSync(ledger, 'a')
const note = (...words) => writeSync(file, `${words.join(' ')}\n`)
const { pid } = process

const hf = await connect((type, request) => {
  if (type !== 'stream.group') return undefined
  return ({ outcomes }) => {
    for (const [index, { kind, partition, epoch, offset }] of request.changes.entries())
      if (kind === 'ack' && outcomes[index] === 'done') note('acked', request.group, partition, epoch, pid, offset)
  }
})
for (const [group, batch] of Object.entries(groups)) {
  const handler = async (events, { partition, epoch, attempt }) => {
    const [first] = events
    const about = [group, partition, epoch, pid]
    note('start', ...about, attempt, ...events.map(({ offset, value }) => `${offset}=${value.name}-${value.n}`))
    // Slow down some handlers so that faults interrupt them.
    if (first.offset % 50 < batch) await setTimeout(Math.random() * 20)
    if (first.offset % 997 === 500 && attempt === 1) throw new Error('planned failure')
    note('end', ...about, events.at(-1).offset)
  }
  const retry = holdfast.retry.fixed(1_000, 20)
  const consumer = await hf.stream(stream).consume(group, handler, { ...consumerOptions, batch, retry })
  consumer.on('lost', ({ partition }) => note('lost', group, partition, 0, pid))
}
say('ready')
