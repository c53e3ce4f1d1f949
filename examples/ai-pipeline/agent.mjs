// The worker process. It runs the agent, its tools and the token budgets.
import { convertToModelMessages, DefaultChatTransport, readUIMessageStream, stepCountIs, streamText, tool } from 'ai'
import { defineJob, handle, handleEntity, inThread } from 'holdfast'
import { chatResponse, durableModel, durableTools, toolCallKey } from 'holdfast/ai'
import { z } from 'zod'
import { budget, chat, hf, tenantOf, unfinishedTurn } from './entities.mjs'
import { model, refundOrder } from './mocks.mjs'

const MESSAGES_MAX = 200
const CHARS_PER_TOKEN = 4
const primes = defineJob('count-primes', { timeout: '1m' })

const tools = {
  refund: tool({
    description: 'Refunds an order',
    inputSchema: z.object({ order: z.number() }),
    execute: ({ order }, options) => refundOrder(order, toolCallKey(options)),
  }),
  countPrimes: tool({ description: 'Counts prime numbers', inputSchema: z.object({ below: z.number().max(2e7) }) }),
}

async function readMessage(stream) {
  let message = { role: 'assistant', parts: [] }
  if (stream !== null) for await (const soFar of readUIMessageStream({ stream })) message = soFar
  return message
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
    const answer = await readMessage(result.toUIMessageStream())
    // The transcript and the charge are stored together, exactly once.
    ctx.state.messages = [...messages, { ...answer, id: ctx.jobId }].slice(-MESSAGES_MAX)
    ctx.send(budget, tenantOf(ctx.key), 'spend', (await result.totalUsage).totalTokens)
  },
  addUnfinished({ question, answer }, ctx) {
    // A later turn may have finished first. Job ids sort by time.
    const later = ctx.state.messages.findIndex(({ role, id }) => role === 'assistant' && id > answer.id)
    const messages = ctx.state.messages.toSpliced(later < 0 ? Infinity : later - 1, 0, question, answer)
    ctx.state.messages = messages.slice(-MESSAGES_MAX)
    // An aborted call reports no usage, so the charge is an estimate. Each call has read the whole conversation.
    const calls = Math.max(1, answer.parts.filter(({ type }) => type === 'step-start').length)
    const chars = JSON.stringify(messages.map(({ parts }) => parts)).length
    ctx.send(budget, tenantOf(ctx.key), 'spend', calls * Math.ceil(chars / CHARS_PER_TOKEN))
  },
})

const unfinishedHandler = handle(unfinishedTurn, async ({ id, input: question, entity }) => {
  if (entity.message !== 'ask') return
  // Reads the partial answer as the page does, but without HTTP.
  const transport = new DefaultChatTransport({ fetch: () => chatResponse(hf, id, new Request('http://localhost/')) })
  const answer = { ...(await readMessage(await transport.reconnectToStream({ chatId: entity.key }))), id }
  await hf.entity(chat, entity.key).send('addUnfinished', { question, answer }, { idempotencyKey: id })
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

const handlers = [
  chatHandler,
  unfinishedHandler,
  budgetHandler,
  inThread(primes, new URL('./count-primes.mjs', import.meta.url)),
]
// With this short lease, an answer continues within seconds after `kill -9`. The default of 30 s suits production.
await hf.worker({ handlers, concurrency: 8, lease: '2s', reap: '500ms' })
console.log(`The worker is ready. To crash it: kill -9 ${process.pid}`)
