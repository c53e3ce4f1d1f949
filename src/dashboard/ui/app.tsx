/** The frame around every screen: who looks, where they are, how fresh the figures are, and what is said to them in between. */

import { useEffect } from 'preact/hooks'
// Its index imports what renders on a server, for which the build would make a second file of Preact.
import { ErrorBoundary } from 'preact-iso/lazy'
import { LocationProvider, Route, Router, useLocation } from 'preact-iso/router'
import type { Session } from '../api.ts'
import { Freshness } from './frame/freshness.tsx'
import { useGlobalKeys } from './frame/help.tsx'
import { Bottom, Side } from './frame/navigation.tsx'
import { Top } from './frame/top.tsx'
import { Dialog } from './parts/dialog.tsx'
import { Empty, Loading, Trouble } from './parts/notice.tsx'
import { Toasts, tellError } from './parts/toast.tsx'
import { BASE, session, useAnswer } from './requests.ts'
import { go, routeBy } from './routes.ts'
import { SCREENS } from './screens.ts'

const SESSION_EVERY_MS = 60_000
/** Links that lead out of the page's folder are the browser's. */
const SCOPE = new RegExp(`^${BASE.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}(/|$)`)

export function App() {
  return (
    <LocationProvider scope={SCOPE}>
      <Frame />
      <Dialog />
      <Toasts />
    </LocationProvider>
  )
}

function Frame() {
  routeBy(useLocation().route)
  const look = useAnswer<Session>('session', { everyMs: SESSION_EVERY_MS })
  // Before the screens are drawn, which ask what their viewer may do.
  if (look.data !== null && session.peek() !== look.data) session.value = look.data
  useGlobalKeys()
  return (
    <div class="frame">
      <button type="button" class="skip" onClick={toMain}>
        To the content
      </button>
      <Top />
      <Side />
      <main tabIndex={-1}>
        <Freshness />
        {look.data !== null ? <Screens /> : look.error === null ? <Loading /> : <Trouble look={look} />}
      </main>
      <Bottom />
    </div>
  )
}

const toMain = (): void => document.querySelector('main')?.focus()

const NotFound = () => (
  <Empty title="There is nothing at this address">
    <button type="button" class="button is-plain" onClick={() => go('/')}>
      To the overview
    </button>
  </Empty>
)

function Screens() {
  const { path } = useLocation()
  useEffect(() => {
    const names = path.slice(BASE.length).split('/').filter(Boolean).map(decodeURIComponent)
    document.title = [...names.reverse(), 'Holdfast'].join(' · ')
  }, [path])
  return (
    <ErrorBoundary onError={tellError}>
      <Router onRouteChange={toMain}>
        {SCREENS.map((screen) => (
          <Route key={screen.path} path={`${BASE}${screen.path}`} component={screen.component} />
        ))}
        <Route default component={NotFound} />
      </Router>
    </ErrorBoundary>
  )
}
