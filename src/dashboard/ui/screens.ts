/**
 * The route table. Most screens are in one bundle, because an extra request, which must pass `authorize`, costs more
 * than their size. The screens of one queue, workers, entities and optional features load on demand.
 */

import type { FunctionComponent } from 'preact'
import lazy from 'preact-iso/lazy'
import type { IconName } from './parts/icon.tsx'
import { LoadFailure } from './parts/notice.tsx'
import type { ScreenProps } from './routes.ts'
import { DeadScreen } from './screens/dead.tsx'
import { JobScreen } from './screens/job.tsx'
import { JobsScreen } from './screens/jobs.tsx'
import { OverviewScreen } from './screens/overview.tsx'
import { QueuesScreen } from './screens/queues.tsx'

export interface Screen {
  readonly path: string
  readonly component: FunctionComponent<ScreenProps>
  /** The screen's navigation entry: its label, its icon and the shortcut letter that follows `g`. */
  readonly nav?: { readonly name: string; readonly icon: IconName; readonly letter: string }
}

const lazyScreens =
  <Name extends string>(load: () => Promise<Record<Name, Screen['component']>>) =>
  (name: Name): Screen['component'] =>
    lazy(() =>
      load().then<Screen['component'], Screen['component']>(
        (screens) => screens[name],
        () => LoadFailure,
      ),
    )

const entityScreen = lazyScreens(() => import('./entity/entity-screens.ts'))
const optionalScreen = lazyScreens<
  | 'CauseScreen'
  | 'JobTypeScreen'
  | 'JobTypesScreen'
  | 'OperationScreen'
  | 'QueueScreen'
  | 'SchedulesScreen'
  | 'StreamsScreen'
  | 'TopicsScreen'
  | 'WorkersScreen'
>(() => import('./screens/optional-screens.ts'))

export const SCREENS: readonly Screen[] = [
  { path: '/', component: OverviewScreen, nav: { name: 'Overview', icon: 'overview', letter: 'o' } },
  { path: '/queues', component: QueuesScreen, nav: { name: 'Queues', icon: 'queues', letter: 'q' } },
  { path: '/queues/:queue', component: optionalScreen('QueueScreen') },
  { path: '/jobs', component: JobsScreen, nav: { name: 'Jobs', icon: 'jobs', letter: 'j' } },
  { path: '/jobs/:queue/:id', component: JobScreen },
  {
    path: '/types',
    component: optionalScreen('JobTypesScreen'),
    nav: { name: 'Job types', icon: 'types', letter: 'y' },
  },
  { path: '/types/:type', component: optionalScreen('JobTypeScreen') },
  { path: '/dead', component: DeadScreen, nav: { name: 'Dead letters', icon: 'dead', letter: 'd' } },
  { path: '/dead/:cause', component: optionalScreen('CauseScreen') },
  { path: '/operations/:queue/:id', component: optionalScreen('OperationScreen') },
  {
    path: '/schedules',
    component: optionalScreen('SchedulesScreen'),
    nav: { name: 'Schedules', icon: 'schedules', letter: 's' },
  },
  {
    path: '/workers',
    component: optionalScreen('WorkersScreen'),
    nav: { name: 'Workers', icon: 'workers', letter: 'w' },
  },
  // These entries appear once the overview has loaded. They come last, so that they move no other entry.
  {
    path: '/entities',
    component: entityScreen('EntitiesScreen'),
    nav: { name: 'Entities', icon: 'entities', letter: 'e' },
  },
  { path: '/entities/:queue/:name', component: entityScreen('EntityKeysScreen') },
  { path: '/entities/:queue/:name/entity', component: entityScreen('EntityScreen') },
  { path: '/topics', component: optionalScreen('TopicsScreen'), nav: { name: 'Topics', icon: 'topics', letter: 't' } },
  {
    path: '/streams',
    component: optionalScreen('StreamsScreen'),
    nav: { name: 'Streams', icon: 'streams', letter: 'r' },
  },
]
