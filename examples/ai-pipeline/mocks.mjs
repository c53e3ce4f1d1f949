// Mocks of a model provider and a payment service. Any language model of the AI SDK can replace `model`.
import { randomUUID } from 'node:crypto'
import { setTimeout } from 'node:timers/promises'

const TOKEN_MS = Number(process.env.TOKEN_MS ?? 120)

export async function refundOrder(order, idempotencyKey) {
  console.log(`Refunding order ${order} with the idempotency key ${idempotencyKey}`)
  await setTimeout(20 * TOKEN_MS)
  return `Order ${order} is refunded.`
}

function decide({ role, content: [{ text, output }] }) {
  if (role === 'tool' && output.type !== 'text') return ['That did not go through, so nothing has changed.']
  if (role === 'tool') return [`${output.value} Is there anything else that I can do for you?`]
  const number = Number(/\d+/.exec(text)?.[0] ?? 100)
  if (/refund/i.test(text)) return ['I can refund that order as soon as you approve.', 'refund', { order: number }]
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
