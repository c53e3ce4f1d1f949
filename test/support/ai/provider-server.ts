/** A local server for the real OpenAI and Anthropic providers of both SDK versions. They cannot reach another address. */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import type { ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { onTestFinished } from 'vitest'
import { createServer } from '../http-server.mjs'
import { ANSWER_FORMATS, type Block, type Provider, type Refusal, type WireEvent } from './provider-formats.ts'
import { providersAt } from './provider-models.ts'

export { type Block, type Provider, REFUSALS, type Refusal } from './provider-formats.ts'
export const PROVIDERS = ['openai', 'anthropic'] as const

export interface ProviderRequest {
  readonly provider: Provider
  readonly body: Readonly<Record<string, unknown>>
  /** The body as it was sent. */
  readonly text: string
}

/** An answer whose stream pauses after the fraction `at` of its events. `interrupt` returns how it ends, or nothing to continue. */
export interface InterruptedAnswer {
  readonly blocks: readonly Block[]
  readonly at: number
  readonly interrupt: () => Interruption | Promise<Interruption>
}
type Interruption = Refusal | 'close' | 'reset' | undefined
export type Reply = readonly Block[] | Refusal | InterruptedAnswer

function sendJson(response: ServerResponse, status: number, body: object, headers = {}): void {
  response.writeHead(status, { 'content-type': 'application/json', ...headers }).end(JSON.stringify(body))
}

const refuse = (response: ServerResponse, { status, error, headers }: Refusal): void =>
  sendJson(response, status, { type: 'error', error }, headers)

const toSse = (events: readonly WireEvent[]): string =>
  events.map((event) => `event: ${event.type}\ndata: ${JSON.stringify(event)}\n\n`).join('')

async function send(response: ServerResponse, request: ProviderRequest, reply: Reply): Promise<unknown> {
  if ('status' in reply) return refuse(response, reply)
  const { blocks, at, interrupt } = 'blocks' in reply ? reply : { blocks: reply, at: 1, interrupt: () => undefined }
  // The ids come from the request, so that two runs of a conversation can be compared.
  const id = createHash('sha256').update(request.text).digest('hex').slice(0, 24)
  const { body, events } = ANSWER_FORMATS[request.provider](blocks, id, String(request.body.model))
  const isStream = request.body.stream === true
  const sent = Math.floor(at * events.length)
  if (isStream) {
    response.writeHead(200, { 'content-type': 'text/event-stream' })
    await new Promise((resolve) => response.write(toSse(events.slice(0, sent)), resolve))
  }
  const ending = await interrupt()
  if (ending === 'reset') return response.destroy()
  if (ending === 'close') return response.end()
  if (!isStream) return ending ? refuse(response, ending) : sendJson(response, 200, body)
  return response.end(
    toSse(ending ? [{ type: 'error', sequence_number: sent, error: ending.error }] : events.slice(sent)),
  )
}

/** `script` receives each request and its number, from 1. The server stops when the test ends. */
export async function startProviderServer(script: (request: ProviderRequest, call: number) => Reply | Promise<Reply>) {
  const requests: ProviderRequest[] = []
  const server = createServer(async (incoming, response) => {
    const sent = await text(incoming).catch(() => null)
    if (sent === null) return
    const provider = incoming.url?.endsWith('/messages') ? 'anthropic' : 'openai'
    const request = { provider, body: JSON.parse(sent), text: sent } as const
    await send(response, request, await script(request, requests.push(request)))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { requests, origin, ...providersAt(origin) }
}
