/** Describes the memory store to the conformance harness. */
import { MEMORY_CAPABILITIES, MemoryBackend } from '#dist/src/backends/memory/backend.js'
import type { StoreUnderTest } from '../harness.ts'

export function memoryStore(): StoreUnderTest {
  let stores = 0

  return {
    column: 'memory',
    capabilities: MEMORY_CAPABILITIES,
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
  }
}
