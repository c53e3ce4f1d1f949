// A worker that declares its schedules at every start.
import { connect, holdfast, say } from './store.mjs'

const { defineJob, handle } = holdfast
const tick = defineJob('tick')
const hf = await connect()
await hf.schedule('every', tick, null, { every: '1s', catchUp: 'all' })
await hf.schedule('cron', tick, null, { cron: '*/2 * * * * *' })
await hf.worker({ handlers: [handle(tick, () => 'done')], lease: '2s', reap: '500ms' })
say('ready')
