/** The screens of the page and where they are. All but the overview come in one file: a request, which `authorize` is asked for, costs more than their bytes. */
import type { FunctionComponent } from 'preact'
import { lazy } from 'preact-iso'
import type { IconName } from './parts/icon.tsx'
import type { ScreenProps } from './place.ts'
import { OverviewScreen } from './screens/overview.tsx'

export interface Screen {
  readonly path: string
  readonly component: FunctionComponent<ScreenProps>
  /** In the navigation: its name, its sign, and the letter after `g`. */
  readonly nav?: { readonly name: string; readonly icon: IconName; readonly letter: string }
}

export const loadOthers = () => import('./screens/others.ts')

const other = (name: keyof Awaited<ReturnType<typeof loadOthers>>): Screen['component'] =>
  lazy<Screen['component']>(async () => (await loadOthers())[name])

export const SCREENS: readonly Screen[] = [
  { path: '/', component: OverviewScreen, nav: { name: 'Overview', icon: 'overview', letter: 'o' } },
  {
    path: '/lanes',
    component: other('LanesScreen'),
    nav: { name: 'Lanes', icon: 'lanes', letter: 'l' },
  },
  { path: '/lanes/:lane', component: other('LaneScreen') },
  {
    path: '/jobs',
    component: other('JobsScreen'),
    nav: { name: 'Jobs', icon: 'jobs', letter: 'j' },
  },
  { path: '/jobs/:lane/:id', component: other('JobScreen') },
  {
    path: '/dead',
    component: other('DeadScreen'),
    nav: { name: 'Dead letters', icon: 'dead', letter: 'd' },
  },
  { path: '/dead/:cause', component: other('CauseScreen') },
  {
    path: '/operations/:lane/:id',
    component: other('OperationScreen'),
  },
  {
    path: '/schedules',
    component: other('SchedulesScreen'),
    nav: { name: 'Schedules', icon: 'schedules', letter: 's' },
  },
  {
    path: '/topics',
    component: other('TopicsScreen'),
    nav: { name: 'Topics', icon: 'topics', letter: 't' },
  },
  {
    path: '/streams',
    component: other('StreamsScreen'),
    nav: { name: 'Streams', icon: 'streams', letter: 'r' },
  },
  {
    path: '/workers',
    component: other('WorkersScreen'),
    nav: { name: 'Workers', icon: 'workers', letter: 'w' },
  },
]
