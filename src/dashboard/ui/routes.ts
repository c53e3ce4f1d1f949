/** Helpers for links and navigation within the dashboard. They add the base path at which it is mounted. */
import type { EntityAddress, EntityKind } from '../../backends/protocol/index.ts'
import { BASE } from './requests.ts'

/** The route parameters and query string that a screen receives. */
export interface ScreenProps {
  readonly params: Readonly<Record<string, string>>
  readonly query: Readonly<Record<string, string>>
}

type Navigate = (url: string) => void

let routerNavigate: Navigate = (url) => location.assign(url)

/** Registers the router's navigation function once the router has mounted. */
export const setNavigator = (navigator: Navigate): void => {
  routerNavigate = navigator
}

/** Adds the base path to a dashboard path such as `/queues/mail`. */
export const href = (target: string): string => `${BASE}${target}`

/** Builds a path from URL-encoded segments: `buildPath('queues', 'a/b')` is `/queues/a%2Fb`. */
export const buildPath = (...names: readonly string[]): string => `/${names.map(encodeURIComponent).join('/')}`

/** Returns the path of a job's page, or of the page of the operation that it runs. A job ID is `<queue>/<ulid>`. */
export function jobPath(id: string, screen: 'jobs' | 'operations' = 'jobs'): string {
  const slash = id.lastIndexOf('/')
  return buildPath(screen, id.slice(0, slash), id.slice(slash + 1))
}

export const typePath = (type: string, queue = ''): string =>
  `${buildPath('types', type)}${queue && `?queue=${encodeURIComponent(queue)}`}`

/** The list of dead letters, or the error group `id`, restricted by `filter`. */
export const deadPath = (filter: URLSearchParams | string, ...id: readonly string[]): string =>
  `${buildPath('dead', ...id)}${String(filter) && `?${filter}`}`

export const kindPath = ({ queue, name }: EntityKind): string => buildPath('entities', queue, name)

export const entityPath = (address: EntityAddress, view: 'entity' | 'state' = 'entity'): string =>
  `${kindPath(address)}/${view}?key=${encodeURIComponent(address.key)}`

/** Builds a path of the data API, which has no leading slash: `queues/mail`. */
export const apiPath = (...names: readonly string[]): string => buildPath(...names).slice(1)

export const jobApiPath = (id: string): string => jobPath(id).slice(1)

/** Navigates to a dashboard path. */
export const navigate = (target: string): void => routerNavigate(href(target))
