// The HTTP API of the page. It needs no worker in its process: `durableActor` only talks to the store.
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { durableActor } from 'holdfast/xstate'
import { order } from './order.mjs'

const PAY_WITHIN_MS = Number(process.env.PAY_WITHIN_MS ?? 60_000)
const FILE_TYPES = { '/index.html': 'text/html', '/page.js': 'text/javascript', '/page.css': 'text/css' }
/** The event of each button. A browser cannot send any other event. */
const BUTTONS = {
  pay: { type: 'PAY', card: 'valid' },
  decline: { type: 'PAY', card: 'declined' },
  pack: { type: 'PACK' },
  refund: { type: 'REFUND' },
}

export async function route(hf, request) {
  const { hostname, origin, pathname } = new URL(request.url)
  // This example has no login, so it only keeps other websites out. Check your user's session here.
  if (!['127.0.0.1', 'localhost'].includes(hostname) || (request.headers.get('origin') ?? origin) !== origin)
    return new Response('Access is denied.', { status: 403 })

  const file = pathname === '/' ? '/index.html' : pathname
  if (Object.hasOwn(FILE_TYPES, file))
    return new Response(await readFile(new URL(`./public${file}`, import.meta.url)), {
      headers: { 'content-type': `${FILE_TYPES[file]}; charset=utf-8` },
    })
  if (request.method === 'POST' && pathname === '/orders') return placeOrder(hf)

  const [, number, button] = /^\/orders\/(\w{8})(?:\/(\w+))?$/.exec(pathname) ?? []
  const actor = number && durableActor(hf, order, number)
  if (!(await actor?.getSnapshot())) return new Response('This order does not exist.', { status: 404 })
  if (request.method === 'GET') return streamSnapshots(actor)
  if (!Object.hasOwn(BUTTONS, button)) return new Response('This action does not exist.', { status: 404 })
  await actor.send(BUTTONS[button])
  return new Response(null, { status: 202 })
}

async function placeOrder(hf) {
  const number = randomUUID().slice(0, 8).toUpperCase()
  const job = await durableActor(hf, order, number).start({ number, total: 48, payBy: Date.now() + PAY_WITHIN_MS })
  await job.result()
  return new Response(null, { status: 303, headers: { location: `/?order=${number}` } })
}

/** Sends the current snapshot and each newer one as server-sent events. */
function streamSnapshots(actor) {
  let subscription
  const body = new ReadableStream({
    start(controller) {
      const next = (snapshot) => {
        const { value, context, status } = snapshot
        const buttons = Object.keys(BUTTONS).filter((name) => status === 'active' && snapshot.can(BUTTONS[name]))
        controller.enqueue(Buffer.from(`retry: 500\ndata: ${JSON.stringify({ value, context, status, buttons })}\n\n`))
      }
      subscription = actor.subscribe({ next, complete: () => controller.close(), error: () => controller.close() })
    },
    cancel: () => subscription.unsubscribe(),
  })
  return new Response(body, { headers: { 'content-type': 'text/event-stream', 'cache-control': 'no-store' } })
}
