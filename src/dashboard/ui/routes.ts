/** Helpers for links and navigation within the dashboard. They add the base path at which it is mounted. */
import { BASE } from './requests.ts'

/** The route parameters and query string that a screen receives. */
export interface ScreenProps {
  readonly params: Readonly<Record<string, string>>
  readonly query: Readonly<Record<string, string>>
}

type Navigate = (url: string, replace?: boolean) => void

let route: Navigate = (url) => location.assign(url)

/** Registers the router's navigation function once the router has mounted. */
export const setNavigator = (navigate: Navigate): void => {
  route = navigate
}

/** Adds the base path to a dashboard path such as `/queues/mail`. */
export const to = (path: string): string => `${BASE}${path}`

/** Builds a path from URL-encoded segments: `path('queues', 'a/b')` is `/queues/a%2Fb`. */
export const path = (...names: readonly string[]): string => `/${names.map(encodeURIComponent).join('/')}`

/** Returns the path of a job's page. A job ID has the form `<queue>/<ulid>`. */
export function jobPath(id: string): string {
  const slash = id.lastIndexOf('/')
  return path('jobs', id.slice(0, slash), id.slice(slash + 1))
}

/** Navigates to a dashboard path. `replace` replaces the current history entry. */
export const go = (target: string, { replace = false } = {}): void => route(to(target), replace)
