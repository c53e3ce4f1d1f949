/** Runs the conformance suites on the memory store. */
import { MEMORY_CAPABILITIES, MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { describeBackend } from './harness.ts'

let stores = 0

describeBackend({
  name: 'memory',
  capabilities: MEMORY_CAPABILITIES,
  sees: ['pauses', 'series', 'waits'],
  open: async () => {
    let name = `conformance-${++stores}`
    return {
      url: null,
      damageState: null,
      backend: async (options) => new MemoryBackend(name, options),
      reopen: async () => {
        name = `conformance-${++stores}`
      },
      remove: async () => {},
    }
  },
})
