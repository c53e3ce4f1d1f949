import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

/** Imports an entry point of a build: `index.js`, or a path below `integrations` such as `ai/ai.js`. */
export function importFrom(dist, path) {
  return import(pathToFileURL(join(dist, path === 'index.js' ? 'src' : 'src/integrations', path)).href)
}
