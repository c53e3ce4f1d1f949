/** Reads the health for `doctor`. `health()` must answer a probe quickly, but a person can wait for a slow store. */
import { DEFAULTS } from '../core/options/config.ts'
import { readStoreFindings } from '../findings/store.ts'
import type { Holdfast } from './client.ts'
import { clientInternals } from './client-internals.ts'
import type { Health } from './store-operations.ts'

export async function readFullHealth(client: Holdfast): Promise<Health> {
  const health = await client.health({ rights: true })
  const others = health.warnings.filter(({ kind }) => kind !== 'store_unchecked')
  if (others.length === health.warnings.length) return health
  const findings = await readStoreFindings(clientInternals(client).engine.backend, DEFAULTS.callDeadlineMs)
  const kinds = new Set(findings.map(({ kind }) => kind))
  return { ...health, warnings: [...findings, ...others.filter(({ kind }) => !kinds.has(kind))] }
}
