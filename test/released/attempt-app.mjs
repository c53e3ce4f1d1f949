// The application behind the fixtures of `attempt-scene.mjs`. The release that writes a fixture and the current build
// both run it.
import { stepCountIs, streamText, tool } from 'ai'
import { MockLanguageModelV4 } from 'ai/test'
import { z } from 'zod'
import { LONG } from './feature-app.mjs'

export const CLIENT_OPTIONS = /** @type {const} */ ({
  namespace: 'attempts',
  keepCompleted: 'forever',
  callbacks: { baseUrl: 'https://example.com/callbacks', secret: '0123456789abcdef'.repeat(4) },
})

/** PostgreSQL stores a short log in the job's row, and a long log in a table. */
export const LOG_LINES = { short: 2, long: 12 }

const usage = { inputTokens: { total: 3 }, outputTokens: { total: 5 } }
const finish = (unified) => ({ type: 'finish', finishReason: { unified, raw: unified }, usage })

/** The model calls the tool that the prompt names, and then answers with the tool's result. */
export function mockModel(toolName, perform, crashPoint) {
  async function* respond({ role, content }) {
    if (role !== 'tool') {
      perform(`plan ${toolName}`)
      yield { type: 'tool-call', toolCallId: 'call-1', toolName, input: '{"order":7}' }
      yield finish('tool-calls')
      return
    }
    yield { type: 'text-start', id: '0' }
    yield { type: 'text-delta', id: '0', delta: 'Result: ' }
    await crashPoint()
    perform(`answer ${toolName}`)
    yield { type: 'text-delta', id: '0', delta: content[0].output.value }
    yield { type: 'text-end', id: '0' }
    yield finish('stop')
  }
  return new MockLanguageModelV4({
    doStream: async ({ prompt }) => ({ stream: ReadableStream.from(respond(prompt.at(-1))) }),
  })
}

/** Handlers push each side effect to `effects`. They await `crashPoint()` where the release's worker is killed. */
export function attemptHandlers({ defineJob, handle }, { durableModel, durableTools }, effects, crashPoint) {
  const perform = (effect) => {
    effects.push(effect)
    return effect
  }
  const toolNamed = (name) =>
    tool({ inputSchema: z.object({ order: z.number() }), execute: ({ order }) => perform(`${name} ${order}`) })
  return [
    handle(defineJob('agent'), (toolName, ctx) => {
      const tools = { lookup: toolNamed('lookup'), refund: toolNamed('refund') }
      return streamText({
        model: durableModel(ctx, mockModel(toolName, perform, crashPoint)),
        tools: durableTools(ctx, tools, { refund: { needsApproval: true, approvalTimeout: LONG } }),
        prompt: toolName,
        stopWhen: stepCountIs(3),
      }).text
    }),
    handle(defineJob('render'), async (_input, ctx) => {
      const { url, result } = await ctx.callback('render', { timeout: LONG })
      await ctx.step('submit', () => perform(url))
      return result()
    }),
    handle(defineJob('checkout'), async (_input, ctx) => {
      const isChecked = await ctx.patched('fraud-check')
      if (isChecked) await ctx.step('check', () => perform('check'))
      await ctx.step('charge', () => perform('charge'))
      await ctx.waitFor('go', { timeout: LONG })
      return isChecked
    }),
    handle(defineJob('export'), async (lines, ctx) => {
      for (let line = 1; line <= lines; line++) ctx.log.info({ line }, `run ${ctx.attempt}`)
      await ctx.progress({ lines, run: ctx.attempt })
      await crashPoint()
      return ctx.lastProgress
    }),
  ]
}

/** Everything that the API returns about the jobs. */
export async function readAttempts(hf, ids) {
  const jobs = {}
  for (const [name, id] of Object.entries(ids)) {
    const { entries } = await hf.liveOutput(id)
    jobs[name] = { job: await hf.get(id), steps: await hf.steps(id), logs: await hf.logs(id), entries }
  }
  return jobs
}
