// Mocks of a model provider, a shop and its database. Any language model of the AI SDK can replace `model`.
import { randomUUID } from 'node:crypto'
import { setTimeout } from 'node:timers/promises'

const TOKEN_MS = Number(process.env.TOKEN_MS ?? 120)

export async function refundOrder(order, idempotencyKey) {
  console.log(`Refunding order ${order} with the idempotency key ${idempotencyKey}`)
  await setTimeout(20 * TOKEN_MS)
  return `Order ${order} is refunded.`
}

export async function cancelOrder(order, idempotencyKey) {
  console.log(`Cancelling order ${order} with the idempotency key ${idempotencyKey}`)
  await setTimeout(20 * TOKEN_MS)
  return `Order ${order} is cancelled.`
}

/** Stands in for the chats that the application stored before it used Holdfast. */
export async function loadOldChat(chatId) {
  if (chatId !== 'acme.old') return null
  return [
    { id: 'old-1', role: 'user', parts: [{ type: 'text', text: 'Order 17 arrived broken.' }] },
    { id: 'old-2', role: 'assistant', parts: [{ type: 'text', text: 'I am sorry. A colleague will reply here.' }] },
  ]
}

/** Stands in for a model that generates images: it puts the photo in a frame. */
function frame({ mediaType, data }) {
  const photo = `data:${mediaType};base64,${Buffer.from(data.data ?? data, 'base64').toString('base64')}`
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="240" height="180"><rect width="240" height="180" fill="goldenrod"/>
    <image x="15" y="15" width="210" height="150" preserveAspectRatio="xMidYMid slice" href="${encodeURI(photo)}"/></svg>`
  return { type: 'file', mediaType: 'image/svg+xml', data: Buffer.from(svg).toString('base64') }
}

function decide({ role, content: [{ type, text, output }] }) {
  if (type === 'file') return ['Here is your photo in a frame.']
  if (role === 'tool' && output.type !== 'text') return ['That did not go through, so nothing has changed.']
  if (role === 'tool') return [`${output.value} Is there anything else that I can do for you?`]
  const number = Number(/\d+/.exec(text)?.[0] ?? 100)
  if (/refund/i.test(text)) return ['I have asked our staff to approve the refund.', 'refund', { order: number }]
  if (/cancel/i.test(text)) return ['I can cancel that order as soon as you approve.', 'cancel', { order: number }]
  if (/prime/i.test(text)) return ['Let me count them for you.', 'countPrimes', { below: number }]
  return ['I am a mock model. Ask me to refund order 17, or to count the primes below 9000000.']
}

async function* answer({ prompt, abortSignal }) {
  const [text, toolName, input] = decide(prompt.at(-1))
  const tokens = text.split(/(?<= )/)
  yield { type: 'text-start', id: '0' }
  for (const delta of tokens)
    yield await setTimeout(TOKEN_MS, { type: 'text-delta', id: '0', delta }, { signal: abortSignal })
  yield { type: 'text-end', id: '0' }
  yield* prompt
    .at(-1)
    .content.filter(({ type }) => type === 'file')
    .map(frame)
  if (toolName) yield { type: 'tool-call', toolCallId: randomUUID(), toolName, input: JSON.stringify(input) }
  const usage = { inputTokens: { total: 10 * prompt.length }, outputTokens: { total: tokens.length } }
  yield { type: 'finish', finishReason: { unified: toolName ? 'tool-calls' : 'stop' }, usage }
}

export const model = {
  specificationVersion: 'v3',
  provider: 'local',
  modelId: 'mock',
  supportedUrls: {},
  doStream: async (options) => ({ stream: ReadableStream.from(answer(options)) }),
}
