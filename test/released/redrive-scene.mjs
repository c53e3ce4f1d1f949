// Leaves unfinished workflows in the namespace `redrives`, through a build of release 1.2.0 or later: a step in its
// backoff, a redrive that has not run, and dead letters whose handlers caught a failed step. Prints what that release
// reads back.
//   node redrive-scene.mjs BUILD URL
import { CLIENT_OPTIONS, readRedrives, redriveHandlers } from './redrive-app.mjs'
import { importFromRelease, url } from './scene-process.mjs'
import { toTagged } from './tagged.mjs'

const build = await importFromRelease('index.js')
const hf = await build.connect(url, CLIENT_OPTIONS)
const calls = []
const handlers = redriveHandlers(build, calls, { isDown: true })
const ids = {}
const lastKeys = {}

async function run(queue, type, input) {
  ids[queue] = (await hf.enqueue(type, input, { queue })).id
  await hf.runUntilEmpty({ handlers, queues: [queue], id: 'first-worker' })
  lastKeys[queue] = calls.at(-1).key
}

await run('backoff', 'order', false)
await run('redriven', 'order', true)
await run('fallback', 'fallback', null)
await run('undone', 'undo', null)
await hf.redrive(ids.redriven)
ids.redrive = (await hf.list({ queue: 'redriven', state: 'queued' })).jobs[0].id

console.log(toTagged({ ids, lastKeys, read: await readRedrives(hf, ids) }))
await hf.close()
