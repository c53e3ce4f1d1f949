/** Inspects a store without `connect()`, which would create or migrate its tables. */
import { accessSync, constants } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { BackendOptions } from '../../backends/backend.ts'
import type { Capabilities } from '../../backends/capabilities.ts'
import { planStore } from '../../backends/migrate.ts'
import { parseStoreUrl, unescapedPath } from '../../backends/open.ts'
import { systemClock } from '../../core/clock.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import { systemRandom } from '../../core/random.ts'
import { labelOf } from './mark.ts'

/** The facts about a target that do not need its tables. */
export interface TargetFacts {
  readonly label: string
  readonly capabilities: Capabilities
  now(): Promise<number>
}

const OPTIONS: BackendOptions = {
  namespace: DEFAULTS.namespace,
  openDeadlineMs: DEFAULTS.callDeadlineMs,
  clock: systemClock,
  random: systemRandom,
  // `connect()` reports the same warnings.
  warn: () => {},
}

/** The parser calls every URL `url`, which is the name of the source's flag. */
function checkUrl(field: 'url' | 'to', url: string): void {
  try {
    const location = parseStoreUrl(url)
    if (location.kind !== 'memory' && (location.kind !== 'sqlite' || location.path !== ':memory:')) return
  } catch (cause) {
    const { code, message } = cause as HoldfastError
    throw new HoldfastError(code, message.replace(/^url/, field), { details: { field }, cause })
  }
  const message = 'holdfast move does not support a memory store. Use a SQLite file, PostgreSQL or Redis'
  throw new HoldfastError('UNSUPPORTED', message)
}

/** Redis has no tables, so it always counts as existing. */
async function exists(url: string, isDryRun: boolean): Promise<boolean> {
  const request = { ...OPTIONS, url, role: undefined, timeoutMs: OPTIONS.openDeadlineMs, isForced: false }
  const { schemaVersion, migrations } = await planStore(request)
  if (schemaVersion === 0) return false
  if (!isDryRun || migrations.length === 0) return true
  const message = `${labelOf(url)} has the tables of an earlier release, and a dry run does not migrate them; upgrade the application first, or run holdfast migrate`
  throw new HoldfastError('UNSUPPORTED', message)
}

/** Throws if a URL is invalid, or if the source does not exist. */
export async function checkUrls(from: string, to: string | null, isDryRun = false): Promise<void> {
  checkUrl('url', from)
  if (to !== null) checkUrl('to', to)
  if (!(await exists(from, isDryRun)))
    throw invalidArgument('url', `there is no Holdfast store at ${labelOf(from)}; check the path, database and schema`)
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK)
    return true
  } catch {
    return false
  }
}

/** Returns null unless `connect()` would create the store. If it cannot, its own error explains why. */
export async function previewNewTarget(url: string): Promise<TargetFacts | null> {
  if (await exists(url, true)) return null
  const [store, label] = [parseStoreUrl(url), labelOf(url)]
  if (store.kind === 'postgres' && store.location.isMigrating) {
    const { previewPostgres } = await import('../../backends/postgres/move/preview.ts')
    const { capabilities, nowMs } = await previewPostgres(store.location, OPTIONS)
    const offsetMs = nowMs - systemClock.now()
    return { label, capabilities, now: async () => systemClock.now() + offsetMs }
  }
  if (store.kind !== 'sqlite' || store.mode !== 'rwc') return null
  if (!isWritable(dirname(resolve(unescapedPath(store.path))))) return null
  const { SQLITE_CAPABILITIES } = await import('../../backends/sqlite/backend.ts')
  return { label, capabilities: SQLITE_CAPABILITIES, now: async () => systemClock.now() }
}
