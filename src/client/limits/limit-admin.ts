/** Reads, pauses and resumes a named limit for the dashboard and the CLI, which do not have its definition. */

import { invalidArgument } from '../../core/errors.ts'
import type { JobRecord } from '../../core/job.ts'
import { parseName } from '../../core/options/config.ts'
import { parseLimitKey } from '../../definitions/named-limit.ts'
import { type LimitUsage, readLimitUsage } from '../../observe/explain/limit-status.ts'
import { type ListedLimitWait, readListedLimitWaits } from '../../observe/explain/listed-limit-waits.ts'
import type { Engine } from '../../worker/engine.ts'
import { clientInternals } from '../client-internals.ts'

type Target = Pick<LimitUsage, 'name' | 'key'>
export type ListedJob = JobRecord & { readonly limit?: ListedLimitWait }

const idOf = ({ name, key }: Target): string => `${parseName(name, 'name')}:${key === null ? '' : parseLimitKey(key)}`

export function limitAdmin(client: object) {
  const { engine } = clientInternals(client)
  return {
    setPause: (target: Target, forMs: number | null): Promise<void> => setLimitPause(engine, target, forMs),
    async list(name: string | null, key: string | null): Promise<readonly LimitUsage[]> {
      const listed = key === null ? await readLimitUsage(engine.backend, null) : []
      if (name === null) return listed
      // The list is bounded, so it may lack the requested key.
      const requested = await readLimitUsage(engine.backend, idOf({ name, key }))
      return [...requested, ...listed.filter((usage) => usage.name === name && usage.key !== null)]
    },
    async withWaits(jobs: readonly JobRecord[]): Promise<readonly ListedJob[]> {
      // The database user may lack permission to read limits or checkpoints.
      const waits = await readListedLimitWaits(jobs, engine.backend).catch(() => null)
      return jobs.map((job) => {
        const limit = waits?.get(job.id)
        return limit === undefined ? job : { ...job, limit }
      })
    },
  }
}

/** Resumes the key if `forMs` is null. A change stores its windows, so they are read immediately before it. */
export async function setLimitPause(
  { backend, limits }: Pick<Engine, 'backend' | 'limits'>,
  { name, key }: Target,
  forMs: number | null,
): Promise<void> {
  const id = idOf({ name, key })
  const [usage] = await readLimitUsage(backend, id)
  if (usage === undefined) {
    const problem = `'${name}' is not in use ${key === null ? 'without a' : 'with this'} key`
    throw invalidArgument('limit', `${problem}. Check the name and the key (holdfast limits)`)
  }
  const windows = usage.windows.map(({ limit, perMs }) => ({ limit, perMs })).sort((a, b) => a.perMs - b.perMs)
  await limits.send({ id, windows }, forMs === null ? { kind: 'resume' } : { kind: 'pause', forMs })
}
