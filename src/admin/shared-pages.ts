/**
 * Caches query results, such as the first page of a job list, for all viewers. An entry is dropped when it expires or
 * when this process handles a dashboard write other than an enqueue.
 */
import type { DataSource } from './data-source.ts'

/** Slightly shorter than the UI's polling interval of 5 s. */
const TTL_MS = 4_000
const PAGES_MAX = 100

interface Entry {
  readonly at: number
  readonly page: Promise<unknown>
}

const pagesBySource = new WeakMap<DataSource, Map<string, Entry>>()

export function sharedPage<T>(source: DataSource, key: string, load: () => Promise<T>): Promise<T> {
  const pages = pagesBySource.get(source) ?? new Map<string, Entry>()
  pagesBySource.set(source, pages)
  const [now, cached] = [source.now(), pages.get(key)]
  if (cached !== undefined && Math.abs(now - cached.at) < TTL_MS) return cached.page as Promise<T>
  const page = load()
  pages.delete(key)
  pages.set(key, { at: now, page })
  page.catch(() => pages.delete(key))
  for (const oldest of pages.keys()) if (pages.size > PAGES_MAX) pages.delete(oldest)
  return page
}

export const clearSharedPages = (source: DataSource): boolean => pagesBySource.delete(source)
