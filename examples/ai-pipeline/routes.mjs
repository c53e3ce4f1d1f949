// The HTTP API of the page, as a Fetch API handler. The same code works in Hono or Next.js.
import { chatRoute } from 'holdfast/ai'
import { chat, hf, tokensLeft } from './entities.mjs'

/** This example has no login, so it only keeps other websites out. Check here that the user owns the chat. */
function mayAccess(request, id) {
  const { hostname, origin } = new URL(request.url)
  const isLocal = ['127.0.0.1', 'localhost'].includes(hostname)
  return isLocal && (request.headers.get('origin') ?? origin) === origin && /^\w{1,32}\.\w{1,32}$/.test(id)
}

const serveChat = chatRoute(hf, chat, {
  async authorize(request, id) {
    if (!mayAccess(request, id)) return false
    if (request.method !== 'POST' || (await tokensLeft(id)) > 0) return true
    return new Response('Your token budget for today is used up.', { status: 429 })
  },
})

export async function route(request) {
  const { pathname, searchParams } = new URL(request.url)
  if (pathname !== '/api/budget') return serveChat(request)
  const id = searchParams.get('id')
  return mayAccess(request, id) ? Response.json(await tokensLeft(id)) : new Response(null, { status: 403 })
}
