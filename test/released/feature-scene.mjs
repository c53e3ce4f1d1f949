// Leaves unfinished work in the namespace `features`, through a build of release 0.6.1 or later: unique and debounced
// jobs, a fair queue with key policies, failure hooks, sub-jobs, live output and encrypted values. Prints what that
// release reads back.
//   node feature-scene.mjs BUILD URL
import { pathToFileURL } from 'node:url'
import { CLIENT_OPTIONS, featureHandlers, KEYRING, LONG, readFeatures } from './feature-app.mjs'
import { importFrom } from './import-from.mjs'
import { toTagged } from './tagged.mjs'

const [build, url] = process.argv.slice(2)
const holdfast = await import(pathToFileURL(`${build}/dist/src/index.js`).href)
const { encryption } = await importFrom(`${build}/dist`, 'encryption/encryption.js')

// Stored stack traces would contain the paths of this machine.
Error.stackTraceLimit = 0

const hf = await holdfast.connect(url, CLIENT_OPTIONS)
const encrypting = await holdfast.connect(url, { ...CLIENT_OPTIONS, codec: encryption(KEYRING) })
const ids = {}
const add = async (name, type, input, options, client = hf) => {
  ids[name] = (await client.enqueue(type, input, options)).id
}
const work = (client, queue) =>
  client.runUntilEmpty({ handlers: featureHandlers(holdfast, []), queues: [queue], id: `${queue}-worker` })

const undo = holdfast.defineJob('undo', { queue: 'hooks' })
const booking = holdfast.defineJob('booking', { onDead: undo, onCancelled: undo })

// The first hook job uses up the limit, so the hook of the next dead letter stays pending.
await hf.setPolicy('hooks', { enqueueRate: { limit: 1, per: '1h' } })
await add('hook enqueued', booking, 'enqueued')
await work(hf, 'default')
await add('hook pending', booking, 'pending')

await add('throttled', 'task', 'throttled', { unique: { key: 'period', for: LONG } })
await add('debounce started', 'reindex', 'started', { debounce: { key: 'busy', wait: 0 } })
await add('caller', 'video', ['first', 'slow', 'last'])
await add('caller to cancel', 'video', ['slow', 'never'])
await add('live', 'answer', 'plain')
await work(hf, 'default')
if ((await hf.explain(ids['hook pending'])).hookJob?.state !== 'pending') throw new Error('the hook is not pending')

await add('unique', 'task', 'unique', { unique: 'account' })
await add('follow-up', 'reindex', 'follow-up', { debounce: { key: 'busy', wait: 0 } })
for (const input of ['draft', 'final'])
  await add('debounced', 'reindex', input, { debounce: { key: 'idle', wait: '1h' } })
await add('to fail', booking, 'failed')
await add('to cancel', booking, 'cancelled', { delay: LONG })

await hf.setPolicy('tenants', { fair: true, ratePerKey: { limit: 100, per: '1m' } })
await hf.setKeyPolicy('tenants', 'large', { weight: 2, maxInFlight: 5 })
await hf.setKeyPolicy('tenants', 'limited', { rate: { limit: 1, per: '30d' } })
await hf.pause('tenants', { key: 'paused', reason: 'token expired' })
for (const [key, count] of Object.entries({ large: 6, small: 2, paused: 1, limited: 2 }))
  for (let index = 0; index < count; index++) await hf.enqueue('task', key, { queue: 'tenants', concurrencyKey: key })

const addEncrypted = (name, type, input) => add(name, type, input, { queue: 'secrets' }, encrypting)
await addEncrypted('encrypted completed', 'task', 'secret output')
await addEncrypted('encrypted suspended', 'answer', 'secret draft')
await work(encrypting, 'secrets')
await encrypting.signal(ids['encrypted suspended'], 'note', 'secret note')
await addEncrypted('encrypted queued', 'task', 'secret input')

console.log(toTagged({ ids, read: await readFeatures(encrypting, ids) }))
await encrypting.close()
await hf.close()
