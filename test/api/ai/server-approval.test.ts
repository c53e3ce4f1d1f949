/** Tools with `approver: 'server'`. */
import type { LanguageModelMiddleware } from 'ai'
import type { Holdfast } from 'holdfast'
import { answerApproval, type ChatHistory, chatResponse, durableModel, durableTools } from 'holdfast/ai'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { chatApp, textMessage } from '../../support/ai/chat-app.ts'
import { approvalOf, expectTranscript, support, transcriptOf } from '../../support/ai/chat-pages.ts'
import { PROVIDERS, type Reply, startProviderServer } from '../../support/ai/provider-server.ts'
import { finish, SDKS, startAgent, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'

const BY_SERVER = { refund: { approver: 'server' } } as const
const WAITING = 'Hi / One moment. input-available'
const FAILURE = [{ type: 'error', error: new Error('down') }]
const REFUND = toolCall('refund', { cents: 5 })
const newRefund = () => ({ inputSchema: z.object({ cents: z.number() }), execute: vi.fn(async () => 'receipt') })

async function decide({ hf, history }: { hf: Holdfast; history: Pick<ChatHistory, 'read'> }, approved = true) {
  for (const { jobId, id } of (await history.read()).approvals) await answerApproval(hf, jobId, { id, approved })
}

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { ai, version } = sdk
  const { settingsOf, serve, start } = chatApp(sdk)

  async function ask(script = usingTools(REFUND), options: object = BY_SERVER, more = {}) {
    const refund = newRefund()
    const app = await start(script, { refund, pay: { ...newRefund(), needsApproval: true } }, options, more)
    await app.page.sendMessage({ text: 'Hi' })
    return { ...app, execute: refund.execute }
  }

  test.each(PROVIDERS)('answers other questions with %s while a call waits, and then runs it', async (provider) => {
    const replies: Reply[] = [[{ reasoning: 'Hm.' }, { tool: 'refund', input: { cents: 5 } }], [{ text: 'Soon' }]]
    const server = await startProviderServer(() => replies.shift() ?? [{ text: 'Paid' }])
    const refund = newRefund()
    const app = await serve(async ({ messages }, ctx) => {
      const model = durableModel(ctx, server.model(provider, version))
      const tools = durableTools(ctx, { refund }, BY_SERVER)
      const settings = { ...(await settingsOf(messages)), experimental_toolApprovalSecret: 'secret' }
      return ai.streamText({ ...settings, model, tools }).toUIMessageStream()
    })
    const { hf, page, history, onFinish } = app
    for (const text of ['Refund', 'When?']) await page.sendMessage({ text })
    await page.stop()
    await expectTranscript(page, 'Refund / Hm. input-available / When? / Soon')
    expect(server.requests[1]?.text).toContain('no result yet')
    const [approval] = (await history.read()).approvals
    expect(approval).toMatchObject({ toolName: 'refund', input: { cents: 5 }, user: 'ada' })
    expect(page.awaitsApproval(String(approval?.toolCallId))).toBe(true)
    await eventually(async () => (await hf.list({ waitingFor: 'approval' })).jobs.length === 1, 'the waiting job')
    await decide(app)
    await expectTranscript(page, 'Refund / Hm. output-available / When? / Soon / Paid')
    expect(server.requests[2]?.text).toMatch(/Refund.*When\?.*Refund.*receipt/)
    expect(onFinish.mock.lastCall?.[0].messages).toEqual(await ai.validateUIMessages({ messages: page.messages }))
    expect([refund.execute.mock.calls.length, (await history.read()).approvals]).toEqual([1, []])
  })

  test('lets no page approve, complete or regenerate the call', async () => {
    const app = await ask()
    const { page, history, execute } = app
    const approval = { id: (await history.read()).approvals[0]?.id, approved: true }
    for (const response of [{ state: 'approval-responded', approval }, { state: 'output-available' }]) {
      Object.assign(Object(page.lastMessage?.parts[2]), response)
      await page.sendMessage()
      await expectTranscript(page, WAITING)
    }
    await page.regenerate()
    await expectTranscript(page, WAITING, 'error')
    await decide(app, false)
    await expectTranscript(page, 'Hi / One moment. output-denied All done.')
    expect(execute).not.toHaveBeenCalled()
  })

  test('denies a call after its timeout', async () => {
    const { page, lastPrompt } = await ask(undefined, { refund: { approver: 'server', approvalTimeout: 1 } })
    await expectTranscript(page, 'Hi / One moment. output-denied All done.')
    expect(lastPrompt()).toContain('timed out')
  })

  test("does not accept a page's approval from before the server became the approver", async () => {
    const refund = { needsApproval: true, approver: 'user' }
    const { page, execute } = await ask(undefined, { refund })
    refund.approver = 'server'
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await expectTranscript(page, 'Hi / One moment. output-error All done.')
    expect(execute).not.toHaveBeenCalled()
  })

  if (version === 7)
    test('does not let toolApproval skip the server', async () => {
      const { execute } = await ask(undefined, BY_SERVER, { toolApproval: { refund: 'approved' } })
      expect(execute).not.toHaveBeenCalled()
    })

  test("handles two waiting calls beside one for the page's approval", async () => {
    const app = await ask(usingTools(REFUND, { ...REFUND, toolCallId: 'second' }, toolCall('pay', { cents: 1 })))
    const { page, execute } = app
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await expectTranscript(page, `${WAITING} input-available output-available All done.`)
    await decide(app)
    await expectTranscript(page, `Hi / One moment.${' output-available'.repeat(3)} All done. / All done. / All done.`)
    expect(execute).toHaveBeenCalledTimes(2)
  })

  test.each([false, true])("leaves the page's own approval open (in a later answer: %s)", async (isLater) => {
    const pay = toolCall('pay', { cents: 1 })
    const rounds = isLater ? [[REFUND], [pay]] : [[REFUND, pay]]
    const app = await ask(() => [...(rounds.shift() ?? ['OK']), finish()])
    const { page, model } = app
    if (isLater) await page.sendMessage({ text: 'Pay' })
    await decide(app)
    const refunded = `Hi / output-available${isLater ? ' / Pay /' : ''}`
    await expectTranscript(page, `${refunded} approval-requested`)
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await expectTranscript(page, `${refunded} output-available OK`)
    expect(model.doStreamCalls).toHaveLength(isLater ? 3 : 2)
  })

  test("accepts the page's approval while an approved call of the same answer runs", async () => {
    const app = await ask(usingTools(REFUND, toolCall('pay', { cents: 1 })))
    const { page, execute, history } = app
    const answered = gate()
    execute.mockImplementation(() => answered.passed.then(() => 'receipt'))
    await decide(app)
    await eventually(() => execute.mock.calls.length > 0, 'the call')
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await eventually(async () => transcriptOf(await history.read()).endsWith('responded'), 'the response')
    page.disconnect()
    answered.open()
    await expectTranscript(await app.reload(), 'Hi / One moment. output-available output-available All done.')
  })

  test('finishes an approved call although the user stops and asks meanwhile', async () => {
    const app = await ask((_, call) => [call === 1 ? REFUND : `${call}`, finish()])
    const { page, execute, history } = app
    const asked = gate()
    execute.mockImplementation(() => asked.passed.then(() => 'receipt'))
    await decide(app)
    await eventually(() => execute.mock.calls.length > 0, 'the call')
    await page.stop()
    void page.sendMessage({ text: 'Well?' })
    await eventually(async () => transcriptOf(await history.read()).endsWith('Well?'), 'the question')
    asked.open()
    await expectTranscript(page, 'Hi / output-available 2 / Well? / 3')
  })

  test('pays once if the provider fails before and after the decision', async () => {
    const rounds = [[REFUND, finish()], FAILURE, FAILURE, FAILURE, FAILURE]
    const app = await ask(() => rounds.shift() ?? ['OK', finish()])
    const { hf, page, execute } = app
    const deadLetters = async () => (await hf.list({ state: 'dlq' })).jobs
    await page.sendMessage({ text: 'A' })
    const [question] = await deadLetters()
    await decide(app)
    await eventually(async (see) => see((await deadLetters()).length) === 2, 'the dead letters')
    await expectTranscript(page, 'Hi / output-available / A', 'error')
    await hf.redrive(String((await deadLetters()).find(({ id }) => id !== question?.id)?.id))
    await page.sendMessage({ text: 'B' })
    await expectTranscript(page, 'Hi / output-available / A / OK / B / OK')
    expect(execute).toHaveBeenCalledOnce()
  })

  test.each([
    [true, 'output-available'],
    [false, 'output-denied'],
  ])('stores the results of all tools if the answer to a decision fails (approved: %s)', async (approved, state) => {
    const rounds = [
      [REFUND, finish()],
      [toolCall('pay', { cents: 1 }), finish()],
    ]
    const app = await ask(() => rounds.shift() ?? FAILURE, { ...BY_SERVER, pay: { needsApproval: false } })
    await decide(app, approved)
    await expectTranscript(await app.reload({ live: true }), `Hi / ${state} output-available`, 'error')
  })

  test.each([
    [true, false, 'Hi / output-available So', 'Hi / output-available So far'],
    [false, false, 'Hi / output-denied So', 'Hi / output-denied So far'],
    [true, true, 'Hi / output-available / A / B / So', 'Hi / output-available / A / B / So far'],
    [false, true, 'Hi / output-denied / A / B / So', 'Hi / output-denied / A / B / So far'],
  ])(
    'stores the result, and then streams the answer (approved: %s, moved on: %s)',
    async (approved, asks, part, whole) => {
      const [reachable, written] = [gate(), gate()]
      const rounds = [[REFUND, finish()], ...(asks ? [['B', finish()]] : [])]
      const app = await ask(
        () => rounds.shift() ?? [() => reachable.passed, 'So', () => written.passed, ' far', finish()],
      )
      const { page, history, onFinish } = app
      if (asks) await page.sendMessage({ text: 'A' })
      onFinish.mockClear()
      await decide(app, approved)
      await expectEventually(() => page.awaitsApproval(REFUND.toolCallId)).toBe(false)
      expect(transcriptOf(await history.read())).toBe(part.replace(/ (\/ )?So$/, ''))
      reachable.open()
      await expectTranscript(page, part, 'streaming')
      written.open()
      await expectTranscript(page, whole)
      expect([onFinish.mock.calls.length, page.messages]).toEqual([1, (await history.read()).messages])
    },
  )

  test('streams one answer for each of two decisions', async () => {
    const written = gate()
    const rounds = [
      [REFUND, { ...REFUND, toolCallId: 'second' }, finish()],
      ['One', finish()],
    ]
    const app = await ask(() => rounds.shift() ?? ['Two', () => written.passed, finish()])
    await decide(app)
    await expectTranscript(app.page, 'Hi / output-available output-available One / Two', 'streaming')
    written.open()
    await expectTranscript(app.page, 'Hi / output-available output-available One / Two')
  })

  test.each([false, true])('lets the page stop the answer to a decision (moved on: %s)', async (asks) => {
    const rounds = [[REFUND, finish()], ...(asks ? [['B', finish()]] : [])]
    const app = await ask(() => rounds.shift() ?? [() => gate().passed])
    const { page, model } = app
    if (asks) await page.sendMessage({ text: 'A' })
    await decide(app)
    await eventually(() => model.doStreamCalls.length === (asks ? 3 : 2), 'the model call')
    await page.stop()
    await expectTranscript(page, `Hi / output-available${asks ? ' / A / B' : ''}`)
    expect(model.doStreamCalls.at(-1)?.abortSignal?.aborted).toBe(true)
  })

  test('stores the result at once after a failed turn, and then adds the answer', async () => {
    const reachable = gate()
    const rounds = [[REFUND, finish()], FAILURE, FAILURE]
    const app = await ask(() => rounds.shift() ?? [() => reachable.passed, 'Paid', finish()])
    await app.page.sendMessage({ text: 'A' })
    await decide(app)
    await expectTranscript(app.page, 'Hi / output-available / A', 'error')
    reachable.open()
    await expectTranscript(app.page, 'Hi / output-available / A / Paid', 'error')
  })

  test('stores an error if a deployment has removed the tool', async () => {
    const tools: Record<string, object> = { refund: newRefund() }
    const options: Record<string, object> = { ...BY_SERVER }
    const app = await start(usingTools(REFUND), tools, options)
    await app.page.sendMessage({ text: 'Hi' })
    for (const settings of [tools, options]) delete settings.refund
    await decide(app)
    await expectTranscript(app.page, 'Hi / One moment. output-error All done.')
    expect([app.model.doStreamCalls.length, app.lastPrompt()]).toEqual([
      2,
      expect.stringContaining('no longer available'),
    ])
    await ai.validateUIMessages({ messages: app.page.messages })
  })

  test.each([true, false])('stores the calls of an answer that precedes a question once (fails: %s)', async (fails) => {
    const rounds = [[REFUND, finish()], [toolCall('pay', { cents: 1 }), finish()], ...(fails ? [FAILURE, FAILURE] : [])]
    const app = await ask(() => rounds.shift() ?? ['OK', finish()], { ...BY_SERVER, pay: { needsApproval: false } })
    const { hf, page, execute, history } = app
    const asked = gate()
    execute.mockImplementation(() => asked.passed.then(() => 'receipt'))
    await decide(app)
    await eventually(() => execute.mock.calls.length > 0, 'the call')
    void page.sendMessage({ text: 'Well?' })
    await eventually(
      async () => (await hf.list()).jobs.filter(({ metadata }) => metadata?.chatTurn).length === 2,
      'the turn',
    )
    asked.open()
    const transcript = `Hi / output-available ${fails ? '/ Well? / OK / output-available' : 'output-available OK / Well? / OK'}`
    await expectEventually(async () => transcriptOf(await history.read())).toBe(transcript)
    await history.write({ append: [textMessage('user', 'End')] })
    const stored = async () => transcriptOf((await hf.entity(support, 'one').state()) ?? { messages: [] })
    await expectEventually(stored).toBe(`${transcript} / End`)
  })

  /** The tool changes its context, and `prepareStep` puts that context into the instructions. */
  async function askWithContext(
    change: () => unknown,
    rounds: (typeof FAILURE | object[])[] = [],
    isOffered = () => true,
  ) {
    const replies = [[REFUND, finish()], ...rounds]
    const model = sdk.mockModel(() => (replies.shift() as typeof FAILURE) ?? ['OK', finish()])
    const execute = vi.fn(change)
    const app = await serve(async ({ messages }, ctx) => {
      const order: { status: unknown } = { status: 'open' }
      const refund = {
        ...newRefund(),
        execute: () => Promise.resolve(execute()).then((status) => Object.assign(order, { status }) && 'receipt'),
      }
      const tools = isOffered() ? durableTools(ctx, { refund }, BY_SERVER) : {}
      const prepareStep = () => ({ system: `is ${order.status}`, instructions: `is ${order.status}` })
      const more: object = {
        experimental_context: order,
        toolsContext: { refund: order },
        prepareStep,
        experimental_toolApprovalSecret: 'secret',
      }
      return ai
        .streamText({ ...(await settingsOf(messages)), ...more, model: durableModel(ctx, model), tools })
        .toUIMessageStream()
    })
    await app.page.sendMessage({ text: 'Hi' })
    return { ...app, execute, lastPrompt: () => JSON.stringify(model.doStreamCalls.at(-1)?.prompt) }
  }

  test.each([
    ['at once', [], false, 'Hi / output-available OK', 'ready'],
    ['in a retry', [FAILURE], false, 'Hi / output-available OK', 'ready'],
    ['after a question', [['B', finish()]], true, 'Hi / output-available / A / B / OK', 'ready'],
    ['after a failed turn', [FAILURE, FAILURE], true, 'Hi / output-available / A / OK', 'error'],
  ])('shows prepareStep the context that the approved tool has changed, %s', async (_, rounds, asks, text, status) => {
    const app = await askWithContext(() => 'refunded', rounds as never)
    if (asks) await app.page.sendMessage({ text: 'A' })
    await decide(app)
    await expectTranscript(app.page, text, status)
    expect(app.lastPrompt()).toMatch(/is refunded.*receipt/)
    expect(app.execute).toHaveBeenCalledOnce()
  })

  test('answers with a context that cannot be stored', async () => {
    class Refunded {
      toString = () => 'refunded'
    }
    const app = await askWithContext(() => new Refunded())
    await decide(app)
    await expectTranscript(app.page, 'Hi / output-available OK')
    expect(app.lastPrompt()).toMatch(/is refunded.*receipt/)
  })

  test('answers although the handler offers the tool only until it has run', async () => {
    let status = 'open'
    const refund = () => {
      status = 'refunded'
      return status
    }
    const app = await askWithContext(refund, [], () => status === 'open')
    await decide(app)
    await expectTranscript(app.page, 'Hi / output-available OK')
    expect(app.lastPrompt()).toContain('receipt')
    expect([app.execute, app.onFinish].map(({ mock }) => mock.calls.length)).toEqual([1, 2])
  })

  test.each([
    ['the output of toModelOutput', () => ({ at: new Date(5) }), 'paid at 5'],
    ['an error that the page does not see', () => Promise.reject(new Error('card expired')), 'card expired'],
  ])('gives the model %s', async (_, run, text) => {
    const model = sdk.mockModel(usingTools(REFUND))
    const execute = vi.fn<() => unknown>(run)
    const toModelOutput = ({ output }: { output: unknown }) => ({
      type: 'text' as const,
      value: `paid at ${Object(output).at.getTime()}`,
    })
    const app = await serve(async ({ messages }, ctx) => {
      const tools = durableTools(ctx, { refund: { ...newRefund(), execute, toModelOutput } }, BY_SERVER)
      const result = ai.streamText({ ...(await settingsOf(messages)), model: durableModel(ctx, model), tools })
      return result.toUIMessageStream({ onError: () => 'hidden' })
    })
    await app.page.sendMessage({ text: 'Hi' })
    await decide(app)
    await eventually(() => transcriptOf(app.page).endsWith('All done.'), 'the answer')
    expect(JSON.stringify(model.doStreamCalls.at(-1)?.prompt)).toContain(text)
    expect(execute).toHaveBeenCalledOnce()
  })

  test.each(['a longer prompt', 'a simulated stream'])(
    'asks the model once after an approval, with %s',
    async (kind) => {
      const script = vi.fn((_: unknown, call: number) => [call === 1 ? REFUND : 'OK', finish()])
      const mock = sdk.mockModel(script)
      const app = await serve(async ({ messages }, ctx) => {
        const middleware: LanguageModelMiddleware =
          kind === 'a simulated stream'
            ? ai.simulateStreamingMiddleware()
            : {
                transformParams: async ({ params }) => ({
                  ...params,
                  prompt: [...params.prompt, { role: 'user', content: [{ type: 'text', text: 'Be brief' }] }],
                }),
              }
        const model = ai.wrapLanguageModel({ model: durableModel(ctx, mock), middleware })
        const tools = durableTools(ctx, { refund: newRefund() }, BY_SERVER)
        return ai.streamText({ ...(await settingsOf(messages)), model, tools }).toUIMessageStream()
      })
      await app.page.sendMessage({ text: 'Hi' })
      await decide(app)
      await eventually(() => app.onFinish.mock.calls.length === 2, 'the answer')
      await expectTranscript(app.page, 'Hi / output-available OK')
      expect(script).toHaveBeenCalledTimes(2)
    },
  )

  test('gives each approved call the context that the calls before it have changed', async () => {
    const model = sdk.mockModel(usingTools(...['a', 'b', 'c'].map((toolCallId) => ({ ...REFUND, toolCallId }))))
    const totals: number[] = []
    const app = await serve(async ({ messages }, ctx) => {
      const paid = { calls: 0 }
      const refund = { ...newRefund(), execute: () => totals.push(++paid.calls) }
      const contexts: object = { experimental_context: paid, toolsContext: { refund: paid } }
      const durable = { model: durableModel(ctx, model), tools: durableTools(ctx, { refund }, BY_SERVER) }
      return ai.streamText({ ...(await settingsOf(messages)), ...contexts, ...durable }).toUIMessageStream()
    })
    await app.page.sendMessage({ text: 'Hi' })
    await decide(app)
    await eventually(() => totals.length === 3, 'the calls')
    expect(totals).toEqual([1, 2, 3])
  })

  test.each([
    ['delete', ''],
    ['remove', 'Hi'],
    ['cancel', 'Hi / One moment. output-error'],
  ])('withdraws the request on %s', async (action, transcript) => {
    const { hf, page, history, execute } = await ask()
    const jobId = String((await history.read()).approvals[0]?.jobId)
    if (action === 'delete') await hf.entity(support, 'one').delete()
    if (action === 'remove') await history.write({ remove: [String(page.lastMessage?.id)] })
    if (action === 'cancel') await hf.cancel(jobId)
    await eventually(async (see) => see((await hf.get(jobId))?.state) === 'cancelled', 'the cancellation')
    await expectTranscript(page, transcript)
    expect(execute).not.toHaveBeenCalled()
  })

  test("refuses a page's approval in chatResponse too", async () => {
    const refund = newRefund()
    const model = sdk.mockModel(usingTools(REFUND))
    const { hf, job } = await startAgent((ctx) => {
      const tools = durableTools(ctx, { refund }, BY_SERVER)
      return ai.streamText({ ...sdk.defaults, model: durableModel(ctx, model), tools }).text
    })
    const page = sdk.openChat((request) => chatResponse(hf, job.id, request))
    await page.sendMessage({ text: 'Hi' })
    const id = approvalOf(page)
    await page.addToolApprovalResponse({ id, approved: true })
    await eventually(() => page.error?.message.includes('only the server') === true, 'the refusal')
    expect(refund.execute).not.toHaveBeenCalled()
    await answerApproval(hf, job.id, { id, approved: true })
    expect(await job.result()).toBe('All done.')
  })
})
