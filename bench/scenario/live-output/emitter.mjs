// The worker process of the live output scenarios. Its job emits timestamps at about the pace of a language model.
import { setTimeout } from 'node:timers/promises'
import { defineJob, handle } from '../../holdfast.mjs'
import { machineTime, open } from '../shared.mjs'

const hf = await open(JSON.parse(process.argv[2]))
const handler = handle(defineJob('tokens'), async ({ count, pad }, ctx) => {
  // The first value shows that the viewers are connected. It is not measured.
  await ctx.emit({ index: -1 })
  await new Promise((resolve) => process.once('message', resolve))
  for (let index = 0; index < count; index += 1) {
    // The interval varies, so that it cannot synchronize with a polling interval.
    await setTimeout(10 + ((index * 7) % 21))
    await ctx.emit({ index, pad, at: machineTime() })
  }
})
await hf.worker({ handlers: [handler], concurrency: 1 })
// The channel closes when the parent exits.
process.on('disconnect', () => process.exit())
process.send('ready')
