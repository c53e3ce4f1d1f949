/**
 * Loads libraries on first use, for callers that cannot wait for `import()`. Each library is retained, because a later
 * `require` can fail after a deployment has deleted the files.
 */
import { createRequire } from 'node:module'
import { MODULE_URL } from '../worker-file.ts'
import libraries from './libraries.cts'

function loaderOf<Library>(name: string, requireLibrary: () => Library): () => Library {
  let library: Library | undefined
  return () => {
    try {
      library ??= requireLibrary()
    } catch (error) {
      // An ES module bundle may have no `require` for the packages that it marks as external.
      try {
        library = createRequire(MODULE_URL)(name) as Library
      } catch {
        throw error
      }
    }
    return library
  }
}

export const loadPino = loaderOf('pino', libraries.pino)
export const loadXState = loaderOf('xstate', libraries.xstate)
