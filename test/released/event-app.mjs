// The application behind the fixtures of `event-scene.mjs`. The release that writes a fixture and the current build
// both run it.
import { convertToModelMessages, stepCountIs, streamText, tool } from 'ai'
import { z } from 'zod'
import { mockModel } from './attempt-app.mjs'
import { LONG } from './feature-app.mjs'

export const CLIENT_OPTIONS = /** @type {const} */ ({
  namespace: 'events',
  keepCompleted: 'forever',
  keepCancelled: 'forever',
})

export const textMessage = (role, text) => ({ id: text, role, parts: [{ type: 'text', text }] })

/** Returns the argument of `syncSchedules`. The schedules start when the longest waits of the fixtures end. */
export const scheduleList = (...names) =>
  names.map((name) => ({
    id: `app:${name}`,
    job: 'report',
    input: name,
    options: { every: '1d', startAt: new Date('2035-06-01T00:00:00Z'), unique: name },
  }))

/** `build` has the exports of `holdfast` and `holdfast/ai`. Handlers push each side effect to `effects`. */
export function eventApp(build, effects, isCarrierDown) {
  const { defineChat, defineEvent, defineJob, defineLimit, handle, handleChat, PermanentError } = build
  const perform = (effect) => {
    effects.push(effect)
    return effect
  }
  const api = defineLimit('api', [{ limit: 3, per: '1d' }])
  const paid = defineEvent('paid', { keep: LONG })
  const viewed = defineEvent('viewed', { keep: '1h' })
  const chat = defineChat('support', { queue: 'chats', load: (id) => [textMessage('user', `imported ${id}`)] })
  const refund = tool({
    inputSchema: z.object({ order: z.number() }),
    execute: ({ order }) => perform(`refund ${order}`),
  })
  const approval = { refund: { approver: 'server', needsApproval: true, approvalTimeout: LONG } }

  const handlers = [
    handle(defineJob('call'), async (name, ctx) => {
      await ctx.step('prepare', () => perform(`prepare ${name}`))
      return ctx.step('call', () => ctx.take(api).then(() => perform(`call ${name}`)))
    }),
    handle(defineJob('order'), (key, ctx) => ctx.waitForEvent(paid, key, { timeout: LONG })),
    handle(defineJob('visit'), (key, ctx) => ctx.waitForEvent(viewed, key, { timeout: 0 }).then(Boolean)),
    handle(defineJob('shipment'), async (_input, ctx) => {
      await ctx.step('pack', () => perform('pack'))
      await ctx.step('ship', ({ key }) => {
        perform(key)
        if (isCarrierDown) throw new PermanentError('down')
      })
      return ctx.waitFor('address', { timeout: LONG })
    }),
    handle(defineJob('record'), async (input, ctx) => {
      await ctx.step('step', () => `step ${input}`)
      ctx.log.info(input.slice(0, 20))
      await ctx.emit(`live ${input}`)
      await ctx.progress(`progress ${input}`)
      if (input.startsWith('fail')) throw new PermanentError('failed')
      return `output ${input}`
    }),
    handleChat(chat, async ({ messages }, ctx) =>
      streamText({
        model: build.durableModel(
          ctx,
          mockModel('refund', perform, () => {}),
        ),
        tools: build.durableTools(ctx, { refund }, approval),
        messages: await convertToModelMessages(messages),
        stopWhen: stepCountIs(3),
      }).toUIMessageStream(),
    ),
  ]
  return { api, paid, viewed, chat, handlers, history: (hf, id) => build.chatHistory(hf, chat, id) }
}

/** Everything that the API returns about the jobs, the chats, the schedules and the paused key of the limit. */
export async function readEvents(hf, app, ids) {
  const jobs = {}
  for (const [name, id] of Object.entries(ids)) {
    const [job, attempts, steps, logs, { entries }] = await Promise.all([
      hf.get(id),
      hf.attempts(id),
      hf.steps(id),
      hf.logs(id),
      hf.liveOutput(id),
    ])
    jobs[name] = { job, attempts, steps, logs, entries }
  }
  return {
    jobs,
    chats: [await app.history(hf, 'edited').read(), await app.history(hf, 'approval').read()],
    schedules: await hf.schedules(),
    pausedUntil: (await hf.limitUsage(app.api, { key: 'paused' })).pausedUntil,
  }
}
