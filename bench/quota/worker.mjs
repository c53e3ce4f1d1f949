// Runs several workers of the quota benchmark. Each has its own client, so that they share no store calls.
import { get } from 'node:http'
import { BackendActor } from '../../dist/src/actors/kernel/backend-actor.js'
import { connect, defineJob, defineLimit, handle } from '../../dist/src/index.js'

const { url, queues, limit, per, port } = JSON.parse(process.argv[2])
const quota = defineLimit('quota', [{ limit, per }])
const counts = { limitCalls: 0, checks: 0, runs: 0 }
process.on('disconnect', () => process.exit())

const { ask } = BackendActor.prototype
BackendActor.prototype.ask = function (type, request) {
  if (type === 'limit.change') {
    counts.limitCalls += 1
    counts.checks += request.changes.length
  }
  return ask.call(this, type, request)
}

async function call(n, ctx) {
  counts.runs += 1
  await ctx.take(quota)
  const response = await new Promise((resolve, reject) =>
    get(`http://127.0.0.1:${port}/${n}`, resolve).on('error', reject),
  )
  if (response.resume().statusCode !== 200) throw new Error('the quota was exceeded')
}

const reportLatency = (enqueuedAt) => process.send({ unrelated: { enqueuedAt, startedAt: Date.now() } })

for (const queue of queues) {
  const hf = await connect(url)
  const handlers = [
    handle(defineJob('call', { queue }), call),
    handle(defineJob('unrelated', { queue }), reportLatency),
  ]
  await hf.worker({ handlers, concurrency: 10, lease: '10s' })
}
setInterval(() => {
  process.send(counts)
  for (const name of Object.keys(counts)) counts[name] = 0
}, 100)
