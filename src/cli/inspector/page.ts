/** The page of `holdfast inspect`. It embeds Stately's inspector, and forwards events only to that frame and origin. */
import { createHash } from 'node:crypto'

const SCRIPT = `
const frame = document.querySelector('iframe')
const [notice, omissions] = document.querySelectorAll('p')
const inspector = new URL(decodeURIComponent(frame.dataset.url))
let events
notice.textContent = 'Waiting for the inspector at ' + inspector
addEventListener('message', ({ source, origin, data }) => {
  if (source !== frame.contentWindow || origin !== inspector.origin || data?.type !== '@statelyai.connected') return
  events?.close()
  events = new EventSource('events' + location.search)
  omissions.textContent = ''
  events.onopen = () => { notice.textContent = 'Waiting for events' }
  events.onmessage = ({ data }) => {
    notice.textContent = ''
    source.postMessage(JSON.parse(data), inspector.origin)
  }
  events.addEventListener('problem', ({ data }) => { notice.textContent = JSON.parse(data) })
  events.addEventListener('notice', ({ data }) => { omissions.append(JSON.parse(data) + ' ') })
  events.onerror = () => {
    // A new connection would repeat the transitions that the inspector already has.
    events.close()
    notice.textContent = 'Disconnected from holdfast inspect. Reload this page, or open the new link.'
  }
})
frame.src = inspector
`

export const pageOf = (inspector: URL): string => `<!doctype html>
<html lang="en">
<title>Holdfast inspector</title>
<style>
  body { display: flex; flex-direction: column; height: 100vh; margin: 0; font-family: system-ui, sans-serif }
  p { margin: 8px }
  p:empty { margin: 0 }
  iframe { flex: 1; border: 0 }
</style>
<p role="status"></p>
<p role="log"></p>
<iframe title="Stately inspector" data-url="${encodeURIComponent(inspector.href)}"></iframe>
<script>${SCRIPT}</script>
</html>
`

export const pagePolicy = (): string =>
  `default-src 'none'; script-src 'sha256-${createHash('sha256').update(SCRIPT).digest('base64')}'; ` +
  "style-src 'unsafe-inline'; connect-src 'self'; frame-src http: https:; frame-ancestors 'none'"
