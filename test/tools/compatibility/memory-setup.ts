/**
 * The harness of 0.9.0 numbers its memory stores from 1 in each file, and a named store lives as long as its process.
 * Files share a process here, so each file gets its own names.
 */
import { expect, vi } from 'vitest'
import type { BackendOptions } from '#dist/src/backends/backend.js'

vi.mock('#dist/src/backends/memory/backend.js', async (importOriginal) => {
  const original = await importOriginal<typeof import('#dist/src/backends/memory/backend.js')>()
  class MemoryBackend extends original.MemoryBackend {
    constructor(name: string, options: BackendOptions) {
      super(`${expect.getState().testPath}/${name}`, options)
    }
  }
  return { ...original, MemoryBackend }
})
