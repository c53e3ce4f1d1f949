/**
 * What each screen asks the data API for first. The document names it, so that a browser asks while it still loads the script; the script is given that
 * answer only for the same address, letter by letter. Pure.
 */
import { askedIn } from './jobs/job-address.ts'

export const PAGE = 50
export const HOURS = [1, 6, 24, 168]

export function jobsData(query: URLSearchParams): string {
  const asked = askedIn(query)
  asked.set('limit', String(PAGE))
  return `jobs?${asked}&watched`
}

export const causeFilterIn = (query: URLSearchParams): URLSearchParams =>
  new URLSearchParams([...query].filter(([name]) => name === 'queue' || name === 'type'))

export function causesData(query: URLSearchParams): string {
  const asked = String(causeFilterIn(query))
  return asked === '' ? 'causes' : `causes?${asked}`
}

/** `parts`: of the page's path, decoded. null: no screen is there. */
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
