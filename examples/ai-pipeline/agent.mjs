// The worker process. It runs the agent, its tools and the token budgets.
import { convertToModelMessages, readUIMessageStream, stepCountIs, streamText, tool } from 'ai'
import { defineJob, handleEntity, inThread } from 'holdfast'
import { durableModel, durableTools, toolCallKey } from 'holdfast/ai'
import { z } from 'zod'
import { budget, chat, hf, tenantOf } from './entities.mjs'
import { model, refundOrder } from './mocks.mjs'

const MESSAGES_MAX = 200
const primes = defineJob('count-primes', { timeout: '1m' })

const tools = {
  refund: tool({
    description: 'Refunds an order',
    inputSchema: z.object({ order: z.number() }),
    execute: ({ order }, options) => refundOrder(order, toolCallKey(options)),
  }),
  countPrimes: tool({ description: 'Counts prime numbers', inputSchema: z.object({ below: z.number().max(2e7) }) }),
}

const chatHandler = handleEntity(chat, {
  async ask(question, ctx) {
    const messages = [...ctx.state.messages, question]
    const result = streamText({
      model: durableModel(ctx, model),
      tools: durableTools(ctx, tools, { refund: { needsApproval: true }, countPrimes: { job: primes } }),
      messages: await convertToModelMessages(messages),
      stopWhen: stepCountIs(5),
      onError: () => {}, // Holdfast records the error with the attempt
    })
    let answer
    for await (const soFar of readUIMessageStream({ stream: result.toUIMessageStream() })) answer = soFar
    // The transcript and the charge are stored together, exactly once.
    ctx.state.messages = [...messages, { ...answer, id: ctx.jobId }].slice(-MESSAGES_MAX)
    ctx.send(budget, tenantOf(ctx.key), 'spend', (await result.totalUsage).totalTokens)
  },
})

const budgetHandler = handleEntity(budget, {
  spend(tokens, ctx) {
    if (ctx.state.spent === 0) ctx.setTimer('reset', '1d', 'reset', null)
    ctx.state.spent += tokens
  },
  reset: (_, ctx) => ctx.deleteState(),
})

for (const event of ['SIGINT', 'SIGTERM', 'disconnect'])
  process.once(event, () => hf.close({ deadline: '1s' }).then(() => process.exit()))

const handlers = [chatHandler, budgetHandler, inThread(primes, new URL('./count-primes.mjs', import.meta.url))]
// With this short lease, an answer continues within seconds after `kill -9`. The default of 30 s suits production.
await hf.worker({ handlers, concurrency: 8, lease: '2s', reap: '500ms' })
console.log(`The worker is ready. To crash it: kill -9 ${process.pid}`)
