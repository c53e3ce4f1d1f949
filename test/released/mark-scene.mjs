// Leaves unfinished work in the namespace `marks`, through a build of release 2.0.0 or later: a validated input with
// empty metadata, the receipt of an enqueue outside steps, the input hashes of two `invokeMany` calls, a cancelled dead
// letter, and a redrive that keeps its first id. Prints what that release reads back.
//   node mark-scene.mjs BUILD URL
import { CLIENT_OPTIONS, markApp, readMarks } from './mark-app.mjs'
import { importFromRelease, url } from './scene-process.mjs'
import { toTagged } from './tagged.mjs'

const build = await importFromRelease('index.js')
const hf = await build.connect(url, CLIENT_OPTIONS)
const { mail, signup, book, order, handlers } = markApp(build, [], { isDown: true })

const ids = {
  mail: (await hf.enqueue(mail, { to: 'ada' }, { metadata: {} })).id,
  signup: (await hf.enqueue(signup, 'grace')).id,
  book: (await hf.enqueue(book, null)).id,
  reorderedBook: (await hf.enqueue(book, null, { queue: 'reordered' })).id,
  cancelled: (await hf.enqueue(order, null)).id,
  redriven: (await hf.enqueue(order, null, { idempotencyKey: 'order-1' })).id,
}
await hf.runUntilEmpty({ handlers, queues: ['signup', 'book', 'reordered', 'order'], id: 'first-worker' })
await hf.cancel(ids.cancelled)
await hf.redrive(ids.redriven)

console.log(toTagged({ ids, read: await readMarks(hf, ids) }))
await hf.close()
