/**
 * Serves the page and the events of `holdfast inspect`. The server of `@statelyai/inspect` is not used, because it
 * listens on every interface and sends its events to any website that connects.
 */
import type { RequestListener, ServerResponse } from 'node:http'
import { matchesKey } from '../../core/http/access-key.ts'
import type { Holdfast } from '../../index.ts'
import { inspectInstance } from '../../integrations/xstate/inspection/inspect-instance.ts'
import { type InspectJobsOptions, inspectJobs } from '../../integrations/xstate/jobs/inspect-jobs.ts'
import { toStatelyMessage } from '../../integrations/xstate/jobs/stately-message.ts'
import { maskStoreUrl, maskUrls } from '../output/text.ts'
import { pageOf, pagePolicy } from './page.ts'

/** A page that has stopped reading is disconnected when this much is waiting for it. */
const UNSENT_BYTES_MAX = 64 * 2 ** 20

const HEADERS = {
  'cache-control': 'no-store',
  // The page's URL contains the key, which the inspector must not learn.
  'referrer-policy': 'no-referrer',
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
  'content-security-policy': pagePolicy(),
}

/** The jobs to follow, or the address of a machine's instance. */
export type Target = InspectJobsOptions | Parameters<typeof inspectInstance>[1]

interface Settings {
  readonly store: Holdfast
  readonly target: Target
  readonly inspector: URL
  readonly key: string
}

export const inspectorListener =
  (settings: Settings): RequestListener =>
  (request, response) => {
    const [path, query] = (request.url ?? '').split('?')
    const start = (status: number, type: string): ServerResponse =>
      response.writeHead(status, { ...HEADERS, 'content-type': `text/${type}; charset=utf-8` })
    // A browser sends no `Origin` with the page's own requests.
    if (request.headers.origin !== undefined || !matchesKey(new URLSearchParams(query).get('key'), settings.key))
      start(403, 'plain').end('Open the link printed by holdfast inspect, including its ?key=.\n')
    else if (path === '/') start(200, 'html').end(pageOf(settings.inspector))
    else if (path === '/events') sendEvents(settings, start(200, 'event-stream'))
    else start(404, 'plain').end('Not found.\n')
  }

/** The inspector is another site. Masking the finished JSON instead could cut an escape sequence in half. */
const maskError = (key: string, value: unknown): unknown =>
  (key === 'message' || key === 'code') && typeof value === 'string' ? maskUrls(value) : value

/** Each page has its own subscription, so a reload shows the transitions so far and the server retains no events. */
function sendEvents({ store, target }: Settings, response: ServerResponse): void {
  const send = (name: string, data: unknown): void => {
    if (response.writableLength > UNSENT_BYTES_MAX) response.destroy()
    else response.write(`event: ${name}\ndata: ${JSON.stringify(data, maskError)}\n\n`)
  }
  response.flushHeaders()
  const observer: Parameters<typeof inspectInstance>[2] = {
    next: (event) => send('message', toStatelyMessage(event)),
    error: (error) => send('problem', maskStoreUrl(String(error))),
    notice: (message) => send('notice', message),
  }
  const { unsubscribe } =
    'key' in target ? inspectInstance(store, target, observer) : inspectJobs(store, target, observer)
  response.on('close', unsubscribe)
}
