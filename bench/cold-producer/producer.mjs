// The measured process of the `cold-producer` scenario. It loads one library, connects, and enqueues one job.
import { orderOf } from '../everyday/input.mjs'
import { SIDES } from '../everyday/sides.mjs'

const options = JSON.parse(process.argv[2])
const queue = await SIDES[options.side].open(options)
await queue.add(orderOf(options.payloadBytes))
const { user, system } = process.cpuUsage()
const usage = { cpu: (user + system) / 1_000, elapsed: performance.now(), rss: process.memoryUsage.rss() / 2 ** 20 }
console.log(JSON.stringify({ ...usage, waiting: await queue.waiting() }))
await queue.close()
