/** Where the page begins. */
import './style.css'
import { render } from 'preact'
import { App } from './app.tsx'
import { told } from './ask.ts'

const session = document.querySelector<HTMLMetaElement>('meta[name="holdfast-session"]')
if (session !== null) told('session', JSON.parse(session.content))
render(<App />, document.body)
