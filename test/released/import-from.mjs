import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

/** Imports an entry point of any build, such as `ai/ai.js`. Releases up to 1.0.0 have no folder `integrations`. */
export function importFrom(dist, path) {
  const integration = join(dist, 'src/integrations', path)
  return import(pathToFileURL(existsSync(integration) ? integration : join(dist, 'src', path)).href)
}
