/** The entry point of the browser bundle. */
import { withCurrentParams } from '../../core/lane-aliases.ts'
import './style.css'
import { render } from 'preact'
import { App } from './app.tsx'
import { BASE, seedResource } from './requests.ts'

// Bookmarks may still use the deprecated `/lanes` route and `lane` parameter.
const address = new URL(location.href)
address.pathname = BASE + address.pathname.slice(BASE.length).replace(/^\/lanes(?=\/|$)/, '/queues')
if (address.searchParams.has('lane')) address.search = String(withCurrentParams(address.searchParams))
if (address.href !== location.href) history.replaceState(null, '', address)

const session = document.querySelector<HTMLMetaElement>('meta[name="holdfast-session"]')
if (session !== null) seedResource('session', JSON.parse(session.content))
render(<App />, document.body)
