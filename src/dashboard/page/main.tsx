/** Where the page begins. */
import './style.css'
import { render } from 'preact'
import { App } from './app.tsx'
import { BASE } from './ask.ts'
import { loadOthers } from './screens.ts'

// While the session is asked for. The screen tells when it fails.
if (location.pathname.length > BASE.length + 1) loadOthers().catch(() => {})
render(<App />, document.body)
