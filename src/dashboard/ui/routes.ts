/** Addresses within the page: links carry the folder that it is mounted at, and those who have no link go somewhere by `go`. */
import { BASE } from './requests.ts'

/** What a screen is given by its address. */
export interface ScreenProps {
  readonly params: Readonly<Record<string, string>>
  readonly query: Readonly<Record<string, string>>
}

type Go = (url: string, replace?: boolean) => void

let route: Go = (url) => location.assign(url)

/** Called by the router once it is there. */
export const routeBy = (given: Go): void => {
  route = given
}

/** `/queues/mail` as the browser needs it. */
export const to = (path: string): string => `${BASE}${path}`

/** Names in an address: `path('queues', queue)` is `/queues/a%2Fb`. */
export const path = (...names: readonly string[]): string => `/${names.map(encodeURIComponent).join('/')}`

/** The page of a job by its id, `<queue>/<ulid>`. */
export function jobPath(id: string): string {
  const slash = id.lastIndexOf('/')
  return path('jobs', id.slice(0, slash), id.slice(slash + 1))
}

/** Opens a place of the page; `isSame` puts it in place of this one, so that Back does not stop there. */
export const go = (place: string, { isSame = false } = {}): void => route(to(place), isSame)
