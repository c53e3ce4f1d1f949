// Leaves unfinished work in the namespace `events`, through a build of release 0.9.0 or later: events, a named limit
// with waiting jobs, chats, a bulk replay, synchronized schedules, and finished jobs that Redis has in its archive.
// Prints what that release reads back.
//   node event-scene.mjs BUILD URL
import { setTimeout as sleep } from 'node:timers/promises'
import { CLIENT_OPTIONS, eventApp, readEvents, scheduleList, textMessage } from './event-app.mjs'
import { LONG } from './feature-app.mjs'
import { importFromRelease, url } from './scene-process.mjs'
import { toTagged } from './tagged.mjs'

const build = { ...(await importFromRelease('index.js')), ...(await importFromRelease('ai/ai.js')) }
const hf = await build.connect(url, CLIENT_OPTIONS)
const effects = []
const app = eventApp(build, effects, true)
const ids = {}
const add = async (name, ...job) => {
  ids[name] = (await hf.enqueue(...job)).id
}
const work = (queue) =>
  hf.runUntilEmpty({ handlers: app.handlers, queues: [queue], concurrency: 1, id: 'first-worker' })

await hf.take(app.api, { cost: 2 })
for (const name of ['granted', 'first', 'second']) await add(`${name} call`, 'call', name, { queue: 'calls' })
await work('calls')
await hf.pauseLimit(app.api, { key: 'paused', for: LONG })

const { id: eventId } = await hf.sendEvent(app.paid, 'sent', { at: new Date(0) })
await hf.sendEvent(app.viewed, 'expired', true)
await add('served', 'order', 'sent', { queue: 'orders' })
for (const name of ['subscriber', 'other subscriber']) await add(name, 'order', 'unsent', { queue: 'orders' })
await work('orders')

await add('dead shipment', 'shipment', null, { queue: 'shipments' })
await work('shipments')
const stepKey = effects.at(-1)
await hf.signal(ids['dead shipment'], 'address', 'Main Street')
await hf.replayMany({ queue: 'shipments' })

const edited = app.history(hf, 'edited')
await edited.write({ append: [textMessage('assistant', 'kept'), textMessage('assistant', 'removed')] })
await work('chats')
const route = build.chatRoute(hf, app.chat, { authorize: () => ({ user: 'ada' }) })
const body = JSON.stringify({
  turn: 'turn-1',
  changes: { remove: [], edited: [] },
  message: textMessage('user', 'Refund'),
})
const headers = { 'content-type': 'application/json' }
const answer = await route(new Request('http://localhost/chat?id=approval', { method: 'POST', headers, body }))
await work('chats')
await answer.text()
await edited.write({ remove: ['removed'], append: [textMessage('assistant', 'pending')] })

await hf.syncSchedules('app:', scheduleList('kept', 'dropped'))

// The job that is enqueued first finishes last.
await add('finished last', 'record', 'last', { queue: 'ranked', delay: '1h' })
await add('finished first', 'record', 'first', { queue: 'ranked' })
await work('ranked')
await sleep(10)
await hf.retryNow(ids['finished last'])
await work('ranked')

for (const name of ['completed', 'failed'])
  await add(`${name} record`, 'record', name.padEnd(300, '.'), { queue: 'records', idempotencyKey: name })
await work('records')
if (url.startsWith('redis')) {
  // Redis archives neither a queue's newest 32 MB nor the newest jobs of a state. The fixture omits these fillers.
  const inputs = [...Array(200).fill('completed'), ...Array(8).fill('failed')].map((name) => name.padEnd(200_000, '.'))
  const fillers = await hf.enqueueMany(inputs.map((input) => ({ job: 'record', input, options: { queue: 'records' } })))
  await work('records')
  await hf.maintain()
  for (const { id } of fillers) await hf.remove(id)
}

console.log(toTagged({ ids, eventId, stepKey, read: await readEvents(hf, app, ids) }))
await hf.close()
