// Finds the scenarios. A scenario is named after its file, in `scenario/` or in one of that folder's feature folders.
import { readdirSync } from 'node:fs'
import { basename } from 'node:path'

const FOLDER = new URL('./scenario/', import.meta.url)

/** Maps the name of each module in `scenario/` to its URL. */
export const SCENARIO_FILES = new Map(
  readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.mjs'))
    .map((path) => [basename(path, '.mjs'), new URL(path, FOLDER)]),
)

export const loadScenario = (name) => import(SCENARIO_FILES.get(name).href)
