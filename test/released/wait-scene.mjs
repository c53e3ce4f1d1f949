// Stores the expected waits of queues in the namespace `waits`, through a build of release 1.1.0 or later. Prints what
// that release reads back.
//   node wait-scene.mjs BUILD URL
import { importFromRelease, url } from './scene-process.mjs'
import { toTagged } from './tagged.mjs'
import { CLIENT_OPTIONS, readPolicies } from './wait-app.mjs'

const build = await importFromRelease('index.js')
const hf = await build.connect(url, CLIENT_OPTIONS)

// The SQL stores keep an expected wait apart from the other settings, so one queue has both and one has only the wait.
await hf.setPolicy('nightly', { expectedWait: '6h' })
await hf.setPolicy('limited', { expectedWait: '1m', maxInFlight: 2 })
await hf.setPolicy('cleared', { expectedWait: '1h' })
await hf.setPolicy('cleared', { expectedWait: null })

console.log(toTagged({ read: await readPolicies(hf) }))
await hf.close()
