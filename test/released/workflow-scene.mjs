// Leaves unfinished workflows in the namespace `workflows`, through a build of a release that has them (0.2.0 or later):
// steps, signals, a graph, a topic, schedules, a stream and the job feed. Prints what that release reads back.
//   node workflow-scene.mjs BUILD URL
import { pathToFileURL } from 'node:url'
import { toTagged } from './tagged.mjs'
import { readWorkflows, workflowHandlers } from './workflow-app.mjs'

const [build, url] = process.argv.slice(2)
const holdfast = await import(pathToFileURL(`${build}/dist/src/index.js`).href)

// Stored stack traces would contain the paths of this machine.
Error.stackTraceLimit = 0

const hf = await holdfast.connect(url, {
  namespace: 'workflows',
  keepCompleted: 'forever',
  keepCancelled: 'forever',
  topics: { ledger: { partitions: 2 } },
  feed: { keep: '3650d' },
})
const ids = {}
const add = async (name, type, input, options) => {
  ids[name] = (await hf.enqueue(type, input, options)).id
}

await add('waiting', 'order', 'waiting')
await add('signalled', 'order', 'signalled')
await add('sleeping', 'order', 'sleeping')
await add('dead', 'order', 'dead')
await add('done parent', 'part', 'done')
await add('dead parent', 'part', 'dead')
await add('paused parent', 'part', 'paused', { queue: 'held' })
await add('join', 'join', null, { after: [ids['done parent'], ids['paused parent']] })
await add('cancelled child', 'join', null, { after: ids['dead parent'] })
await hf.pause('held', { by: 'ops', reason: 'migration' })
await hf.runUntilEmpty({ handlers: workflowHandlers(holdfast, [], true), id: 'first-worker' })
await hf.signal(ids.signalled, 'note', { at: new Date(0) }, { key: 'note-1' })

for (const entry of ['a1', 'b1', 'a2', 'b2', 'a3']) await add(entry, 'entry', entry, { topic: 'ledger', key: entry[0] })

await hf.schedule('hourly', 'tick', 'hourly', { every: '1h', overlap: 'skip' })
await hf.schedule('nightly', 'tick', 'nightly', { cron: '0 3 * * *', timeZone: 'Europe/Berlin' })
await hf.schedule('paused', 'tick', 'paused', { cron: '@daily' })
await hf.pauseSchedule('paused')

const orders = hf.stream('orders')
await orders.publishMany(
  [1, 2, 3].map((order) => ({ type: 'created', value: { order, at: new Date(order) }, key: 'k' })),
)
await orders.ack('billing', (await orders.readNext('billing'))[0])
await hf.maintain()

console.log(toTagged({ ids, read: await readWorkflows(hf, ids) }))
await hf.close()
