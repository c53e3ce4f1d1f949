/** First pages of jobs that all who watch the same list are given together, until somebody here changes something or they are too old. */
import type { Served } from './client.ts'

/** Each viewer asks every 5 s. */
const KEPT_MS = 4_000
const PAGES_MAX = 100

interface Shared {
  readonly at: number
  readonly page: Promise<unknown>
}

const shared = new WeakMap<Served, Map<string, Shared>>()

export function sharedPage<T>(served: Served, key: string, look: () => Promise<T>): Promise<T> {
  const pages = shared.get(served) ?? new Map<string, Shared>()
  shared.set(served, pages)
  const [at, known] = [served.now(), pages.get(key)]
  if (known !== undefined && Math.abs(at - known.at) < KEPT_MS) return known.page as Promise<T>
  const page = look()
  pages.delete(key)
  pages.set(key, { at, page })
  page.catch(() => pages.delete(key))
  for (const oldest of pages.keys()) if (pages.size > PAGES_MAX) pages.delete(oldest)
  return page
}

export const forgetPages = (served: Served): boolean => shared.delete(served)
