// The worker process. It runs the agent, its tools and the token budgets.
import { convertToModelMessages, stepCountIs, streamText, tool } from 'ai'
import { defineJob, handleEntity, inThread } from 'holdfast'
import { durableModel, durableTools, handleChat, toolCallKey } from 'holdfast/ai'
import { z } from 'zod'
import { budget, chat, hf, tenantOf } from './entities.mjs'
import { cancelOrder, model, refundOrder } from './mocks.mjs'

const CHARS_PER_TOKEN = 4
const primes = defineJob('count-primes', { timeout: '1m' })

const tools = {
  refund: tool({
    description: 'Refunds an order',
    inputSchema: z.object({ order: z.number() }),
    execute: ({ order }, options) => refundOrder(order, toolCallKey(options)),
  }),
  cancel: tool({
    description: 'Cancels an order',
    inputSchema: z.object({ order: z.number() }),
    execute: ({ order }, options) => cancelOrder(order, toolCallKey(options)),
  }),
  countPrimes: tool({ description: 'Counts prime numbers', inputSchema: z.object({ below: z.number().max(2e7) }) }),
}

async function answer({ messages }, ctx) {
  const result = streamText({
    model: durableModel(ctx, model),
    tools: durableTools(ctx, tools, {
      refund: { needsApproval: true, approver: 'server' }, // Customers must not approve their own refunds
      cancel: { needsApproval: true },
      countPrimes: { job: primes },
    }),
    messages: await convertToModelMessages(messages),
    stopWhen: stepCountIs(5),
    onError: () => {}, // Holdfast records the error with the attempt
  })
  return result.toUIMessageStream({
    messageMetadata: ({ part }) => (part.type === 'finish' ? { tokens: part.totalUsage.totalTokens } : undefined),
  })
}

/** The history and the charge are stored together, exactly once. An aborted call reports no usage, so it is estimated. */
function charge({ messages, isAborted }, ctx) {
  const chars = messages.flatMap(({ parts }) => parts.map(({ text }) => text)).join('').length
  // An operator's reply can follow the answer.
  const lastAnswer = messages.findLast(({ role, metadata }) => role === 'assistant' && !metadata?.author)
  const reported = isAborted ? undefined : lastAnswer?.metadata?.tokens
  ctx.send(budget, tenantOf(ctx.key), 'spend', reported ?? Math.ceil(chars / CHARS_PER_TOKEN))
}

const budgetHandler = handleEntity(budget, {
  spend(tokens, ctx) {
    if (ctx.state.spent === 0) ctx.setTimer('reset', '1d', 'reset', null)
    ctx.state.spent += tokens
  },
  reset: (_, ctx) => ctx.deleteState(),
})

for (const event of ['SIGINT', 'SIGTERM', 'disconnect'])
  process.once(event, () => hf.close({ deadline: '1s' }).then(() => process.exit()))

const handlers = [
  handleChat(chat, answer, { onFinish: charge }),
  budgetHandler,
  inThread(primes, new URL('./count-primes.mjs', import.meta.url)),
]
await hf.worker({
  handlers,
  concurrency: 100, // Each running answer uses a slot, but mostly waits for the model
  lease: process.env.LEASE ?? '5s', // After a crash, an answer freezes for about `lease` plus `reap`
  reap: '1s',
  killGrace: '8s', // After Stop, a running tool has this long to return its result
})
console.log(`The worker is ready. To crash it: kill -9 ${process.pid}`)
