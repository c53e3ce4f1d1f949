/** Keeps a move from filling a Redis server, which the application may also use for other data. */
import { HoldfastError } from '../../core/errors.ts'
import { isTerminal } from '../../core/job.ts'
import { showBytes } from '../../observe/explain/wording.ts'
import { isClosed } from './mark.ts'
import { type Page, sizeOf } from './pages.ts'
import type { Store } from './store.ts'

/** Returns null if the target has no known memory limit. An empty Cluster reports only one of its primaries. */
export async function availableMemory({ backend, mark }: Store): Promise<number | null> {
  const { condition, details } = await backend.ask('store.health', { inspect: 'space' })
  const isSingleRedis = details.cluster === false
  if (!isSingleRedis) return null
  const memory = condition?.space?.[0]
  // The move first deletes the data of a closed target, which frees an unknown amount.
  if (mark !== null && isClosed(mark)) return memory?.totalBytes ?? null
  return condition?.refusals?.some(({ code }) => code === 'STORE_FULL') ? 0 : (memory?.freeBytes ?? null)
}

/** A lower bound, so that a move that fits is never refused. The target may compress finished jobs. */
export function leastMemory(page: Page): number {
  if (page.kind !== 'job') return 0
  return sizeOf((page as Page<'job'>).records.filter(({ state }) => !isTerminal(state)).map(({ payload }) => payload))
}

export const checkMemory = (needed: number, available: number | null): string | null =>
  available === null || needed <= available
    ? null
    : `the inputs of the unfinished jobs alone need ${showBytes(needed)}, but the target has room for ${showBytes(available)}; raise its maxmemory`

/** The store's own error advises a purge, which a closed store rejects. */
export const targetFull = ({ label }: Store, cause: HoldfastError): HoldfastError =>
  new HoldfastError(
    'STORE_FULL',
    `the data does not fit into ${label}; raise its maxmemory or add disk space, or pass --skip-history`,
    { details: cause.details, cause },
  )
