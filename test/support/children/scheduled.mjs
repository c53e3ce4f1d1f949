// A worker that declares its schedules at every start.
import { connect, holdfast, say } from './store.mjs'

const { defineJob, handle } = holdfast
const tick = defineJob('tick')
const hf = await connect()
const schedules = { every: { every: '1s', catchUp: 'all' }, cron: { cron: '*/2 * * * * *' } }
for (const [id, options] of Object.entries(schedules)) {
  const { nextAt } = await hf.schedule(id, tick, null, options)
  say('next', id, nextAt)
}
await hf.worker({ handlers: [handle(tick, () => 'done')], lease: '2s', reap: '500ms' })
say('ready')
