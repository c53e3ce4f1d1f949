// Leaves unfinished work in the namespace `waiters`, through a build of release 1.0.0 or later: the waiting list of a
// paused named limit, and dead letters that are marked as replayed. Prints what that release reads back.
//   node waiter-scene.mjs BUILD URL
import { LONG } from './feature-app.mjs'
import { importFromRelease, url } from './scene-process.mjs'
import { toTagged } from './tagged.mjs'
import { ACCOUNT, CLIENT_OPTIONS, readWaiters, waiterApp } from './waiter-app.mjs'

const build = await importFromRelease('index.js')
const hf = await build.connect(url, CLIENT_OPTIONS)
const app = waiterApp(build, [], { quota: 1, isDown: true })
const ids = {}

async function run(name, type, options) {
  ids[name] = (await hf.enqueue(type, name, options)).id
  await hf.runUntilEmpty({ handlers: app.handlers, queues: [options.queue], concurrency: 1, id: 'first-worker' })
}

// The pause outlasts the fixture, so only the waiting list can wake these jobs.
await hf.pauseLimit(app.api, { ...ACCOUNT, for: LONG })
await run('first', 'call', { queue: 'calls' })
await run('second', 'call', { queue: 'calls' })
await run('urgent', 'call', { queue: 'calls', priority: 5 })

await run('open', 'task', { queue: 'repairs' })
await run('replayed', 'task', { queue: 'repairs' })
await run('replay removed', 'task', { queue: 'repairs' })
await run('restarted', 'caller', { queue: 'repairs' })
await hf.replay(ids.replayed)
// This also marks the caller's dead sub-job.
await hf.replay(ids.restarted)
const removed = await hf.replay(ids['replay removed'])
await hf.cancel(removed.id)
await hf.remove(removed.id)

console.log(toTagged({ ids, read: await readWaiters(hf, app, ids) }))
await hf.close()
