/** Describes the memory store to the conformance harness. */
import { randomUUID } from 'node:crypto'
import { MEMORY_CAPABILITIES, MemoryBackend } from '#dist/src/backends/memory/backend.js'
import type { StoreUnderTest } from '../harness.ts'

export function memoryStore(): StoreUnderTest {
  return {
    column: 'memory',
    capabilities: MEMORY_CAPABILITIES,
    open: async () => {
      // A named store lives as long as its process, which runs many test files.
      let name = randomUUID()
      return {
        url: null,
        damageState: null,
        backend: async (options) => new MemoryBackend(name, options),
        reopen: async () => {
          name = randomUUID()
        },
        remove: async () => {},
      }
    },
  }
}
