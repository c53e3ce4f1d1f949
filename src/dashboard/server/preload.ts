/**
 * The first API request of each screen. The HTML document preloads it, so that it runs while the script loads. The
 * browser reuses a preloaded response only for an identical URL, so the server and the UI share these functions.
 */
import { apiParamsOf } from './jobs/job-query.ts'

export const PAGE = 50
export const HOURS = [1, 6, 24, 168]

export function jobsData(query: URLSearchParams): string {
  const params = apiParamsOf(query)
  params.set('limit', String(PAGE))
  return `jobs?${params}&watched`
}

export const causeFilterIn = (query: URLSearchParams): URLSearchParams =>
  new URLSearchParams([...query].filter(([name]) => name === 'queue' || name === 'type'))

export function causesData(query: URLSearchParams): string {
  const params = String(causeFilterIn(query))
  return params === '' ? 'causes' : `causes?${params}`
}

/** Returns the API path to preload for the decoded path segments `parts`, or null if no screen matches. */
export function firstData(parts: readonly string[], query: URLSearchParams): string | null {
  const [screen, ...names] = parts
  switch (`${encodeURIComponent(screen ?? '')}${'/:'.repeat(names.length)}`) {
    case '':
      return `overview?hours=${HOURS.find((hours) => String(hours) === query.get('hours')) ?? 1}`
    case 'jobs':
      return jobsData(query)
    case 'dead':
      return causesData(query)
    case 'dead/:':
      return 'causes'
    case 'operations/:/:':
      return `operations/${encodeURIComponent(names.join('/'))}`
    case 'queues':
    case 'queues/:':
    case 'jobs/:/:':
    case 'schedules':
    case 'topics':
    case 'streams':
    case 'workers':
      return parts.map(encodeURIComponent).join('/')
    default:
      return null
  }
}
