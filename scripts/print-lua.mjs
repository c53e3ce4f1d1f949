// Prints a Lua script exactly as Redis receives it, so the line numbers match those in Redis error messages.
// Run `npm run build` first.
import { parseArgs } from 'node:util'
import {
  loadCatalog,
  loadDependencyCatalog,
  loadEnqueue,
  loadTopicCatalog,
  SCRIPT_NAMES,
} from '../dist/src/lua/catalog.js'

const USAGE = `Usage: node scripts/print-lua.mjs SCRIPT [--topic] [--dependencies] [--deduplication] [--ordered]\nScripts: ${SCRIPT_NAMES.join(' ')}`

const { values, positionals } = parseArgs({
  strict: false,
  options: {
    topic: { type: 'boolean' },
    dependencies: { type: 'boolean' },
    deduplication: { type: 'boolean' },
    ordered: { type: 'boolean' },
  },
})
const { topic, dependencies, deduplication, ordered, ...unknown } = values
const name = SCRIPT_NAMES.find((each) => each === positionals[0])
if (name === undefined || positionals.length > 1 || Object.keys(unknown).length > 0) {
  console.error(USAGE)
  process.exit(2)
}

// A script without the requested variant runs unchanged on such queues.
let script = (topic && loadTopicCatalog().get(name)) || loadCatalog()[name]
if (dependencies || name === 'dependency_notify') {
  const { ending, enqueue } = loadDependencyCatalog(topic === true || name === 'topic_enqueue')
  script = enqueue.name === name ? enqueue : (ending.get(name) ?? script)
}
if ((deduplication || ordered) && name.endsWith('_enqueue'))
  script = loadEnqueue(name === 'topic_enqueue', {
    deduplication,
    dependencies: dependencies && 'enqueue',
    ordered: ordered && 'client',
  })
process.stdout.write(script.source)
