/** The job that runs an approved tool and the answer to it. */
import { defineLimit, type JobContext } from 'holdfast'
import { answerApproval, durableModel, durableTools } from 'holdfast/ai'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { chatApp, textMessage } from '../../support/ai/chat-app.ts'
import { expectTranscript, transcriptOf } from '../../support/ai/chat-pages.ts'
import { finish, type Script, SDKS, toolCall } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'

const FAILURE = [{ type: 'error', error: new Error('down') }]
const REFUND = [toolCall('refund'), finish('tool-calls')]
const MAIL = [toolCall('mail'), finish('tool-calls')]
const inputSchema = z.object({})

interface Variant {
  readonly settings?: object
  readonly streamOptions?: object
  readonly beforeMail?: (ctx: JobContext<unknown>) => Promise<unknown>
  readonly skipsSdk?: () => boolean
  readonly hasGuard?: boolean
  readonly awaitsAnswer?: boolean
  /** How the handler prevents a second refund. */
  readonly afterRefund?: 'omits the tool' | 'rejects the input' | 'answers by itself'
}

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { ai } = sdk
  const { settingsOf, serve } = chatApp(sdk)

  /** The model gives the replies in order, and then answers "OK". */
  async function ask(replies: ReturnType<Script>[], variant: Variant = {}) {
    const model = sdk.mockModel((_, call) => replies[call - 1] ?? ['OK', finish()])
    const guard = sdk.mockModel(() => ['safe', finish()])
    const [debit, onText, mail, refund] = [vi.fn(), vi.fn(), vi.fn(() => 'sent'), vi.fn(async () => 'receipt')]
    const app = await serve(async ({ messages }, ctx) => {
      await ctx.step('debit', () => debit())
      const settings = await settingsOf(messages)
      if (variant.hasGuard) {
        const history = settings.messages.slice(0, settings.messages.findIndex(({ role }) => role === 'tool') + 1 || 1)
        const checker = durableModel(ctx, guard, { name: 'guard', emit: false })
        expect(await ai.streamText({ model: checker, messages: history }).text).toBe('safe')
      }
      const prevention = refund.mock.calls.length > 0 && variant.afterRefund
      if (prevention === 'answers by itself' || variant.skipsSdk?.())
        return ReadableStream.from([
          { type: 'text-start', id: '0' },
          { type: 'text-delta', id: '0', delta: 'Done' },
          { type: 'text-end', id: '0' },
        ])
      const refunds = { inputSchema: inputSchema.refine(() => prevention !== 'rejects the input'), execute: refund }
      const sendMail = () => variant.beforeMail?.(ctx).then(mail) ?? mail()
      const tools = {
        ...durableTools(ctx, { mail: { inputSchema, execute: sendMail } }),
        ...(prevention !== 'omits the tool' &&
          durableTools(ctx, { refund: refunds }, { refund: { approver: 'server' } })),
      }
      const onFinish = ({ text }: { text: string }) => onText(text)
      const result = ai.streamText({
        ...settings,
        ...variant.settings,
        model: durableModel(ctx, model),
        tools,
        onFinish,
      })
      if (variant.awaitsAnswer) await result.text
      return result.toUIMessageStream(variant.streamOptions)
    })
    await app.page.sendMessage({ text: 'Hi' })
    for (const mock of [debit, onText, app.onFinish]) mock.mockClear()
    const approve = async () => {
      for (const { jobId, id } of (await app.history.read()).approvals)
        await answerApproval(app.hf, jobId, { id, approved: true })
    }
    const replay = async (resume: boolean) => {
      const [dead] = (await app.hf.list({ state: 'dlq' })).jobs
      await app.hf.result((await app.hf.replay(String(dead?.id), { resume })).id).catch(() => undefined)
    }
    return { ...app, model, debit, onText, mail, refund, approve, replay }
  }

  test.each([false, true])('runs the handler once (awaits its answer: %s)', async (awaitsAnswer) => {
    const { page, approve, debit, refund, onText, onFinish } = await ask([REFUND], { awaitsAnswer })
    await approve()
    await expectTranscript(page, 'Hi / output-available OK')
    for (const mock of [debit, refund, onFinish]) expect(mock).toHaveBeenCalledOnce()
    expect(onText.mock.calls).toEqual([['OK']])
  })

  test('answers with a required tool choice', async () => {
    const settings = { toolChoice: 'required', stopWhen: ai.hasToolCall('mail') }
    const { page, approve } = await ask([REFUND, MAIL], { settings })
    await approve()
    await expectTranscript(page, 'Hi / output-available output-available')
  })

  test('lets a guard model read the history before the tools exist', async () => {
    const { page, approve, debit } = await ask([MAIL, REFUND], { hasGuard: true })
    await approve()
    await expectTranscript(page, 'Hi / output-available output-available OK')
    expect(debit).toHaveBeenCalledOnce()
  })

  test('answers if the stream has onFinish and no originalMessages', async () => {
    const { page, approve, refund, model } = await ask([REFUND], { streamOptions: { onFinish() {} } })
    await approve()
    await expectTranscript(page, 'Hi / output-available OK')
    expect([refund.mock.calls.length, model.doStreamCalls.length]).toEqual([1, 2])
  })

  test('streams the answer to a page that has loaded the request before its job existed', async () => {
    const { hf, page, history, reload, approve } = await ask([REFUND, ['So', () => gate().passed]])
    page.disconnect()
    const id = String((await history.read()).approvals[0]?.jobId)
    await eventually(async () => (await hf.list({ waitingFor: 'approval' })).jobs.length > 0, 'the waiting job')
    const { backend } = clientInternals(hf).engine
    const askStore = backend.ask.bind(backend)
    // The store is asked for an unknown job instead.
    const spy = vi.spyOn(backend, 'ask').mockImplementation((type, request) => {
      const json = JSON.stringify(request)
      return askStore(type, json.includes(id) ? JSON.parse(json.replaceAll(id, `default/${'0'.repeat(26)}`)) : request)
    })
    const waiting = await reload()
    await eventually(() => spy.mock.calls.filter(([type]) => type === 'sequence.get').length > 3, 'the repeated reads')
    spy.mockRestore()
    await approve()
    await expectTranscript(waiting, 'Hi / output-available So', 'streaming')
  })

  test('shows the result and then the answer if the tool writes to the history', async () => {
    const reachable = gate()
    const { page, approve, refund, history } = await ask([REFUND, [() => reachable.passed, 'OK', finish()]])
    refund.mockImplementation(() => history.write({ append: [textMessage('assistant', 'Note')] }).then(() => 'receipt'))
    await approve()
    await expectTranscript(page, 'Hi / output-available / Note')
    reachable.open()
    await expectTranscript(page, 'Hi / output-available OK / Note')
  })

  describe.each(['omits the tool', 'rejects the input'] as const)('a retry whose handler %s', (afterRefund) => {
    test.each([
      ['the refund', [REFUND, FAILURE], 'Hi / output-available OK', /receipt/],
      ['a later call', [REFUND, MAIL, FAILURE], 'Hi / output-available output-available / OK', /"sent".*receipt/],
    ])('keeps the result of %s', async (_, replies, transcript, prompt) => {
      const { page, approve, refund, model, onFinish } = await ask(replies, { afterRefund })
      await approve()
      await expectTranscript(page, transcript)
      expect(JSON.stringify(model.doStreamCalls.at(-1)?.prompt)).toMatch(prompt)
      for (const mock of [refund, onFinish]) expect(mock).toHaveBeenCalledOnce()
    })
  })

  test('keeps the result if a retry answers without the SDK', async () => {
    const { page, approve, refund } = await ask([REFUND, FAILURE], { afterRefund: 'answers by itself' })
    await approve()
    await expectTranscript(page, 'Hi / output-available Done')
    expect(refund).toHaveBeenCalledOnce()
  })

  test('keeps the result if a run answers without the SDK after a wait for a limit', async () => {
    const limit = defineLimit('mails', [{ limit: 1, per: '1h' }])
    const { hf, page, history, approve, refund } = await ask([REFUND, MAIL], {
      afterRefund: 'answers by itself',
      beforeMail: (ctx) => ctx.take(limit),
    })
    const grant = await hf.take(limit)
    await approve()
    await expectEventually(async () => (await hf.limitUsage(limit))?.waiting).toBe(1)
    await expectEventually(async () => (await hf.stats()).counts.running).toBe(0)
    await grant.settle(0)
    await expectTranscript(page, 'Hi / output-available output-error / Done')
    expect(JSON.stringify(await history.read())).toContain('receipt')
    expect(refund).toHaveBeenCalledOnce()
  })

  test('runs the handler once if it answers without the SDK and has never run the tool', async () => {
    const skipsSdk = vi.fn(() => false)
    const { page, approve, debit } = await ask([REFUND], { skipsSdk })
    skipsSdk.mockReturnValue(true)
    await approve()
    await expectTranscript(page, 'Hi / output-error Done')
    expect(debit).toHaveBeenCalledOnce()
  })

  test('repeats no step when its dead letter is resumed', async () => {
    const { page, reload, approve, replay, debit, refund, mail } = await ask([REFUND, MAIL, FAILURE, FAILURE])
    await approve()
    await expectTranscript(page, 'Hi / output-available output-available', 'error')
    await replay(true)
    await expectTranscript(await reload(), 'Hi / output-available output-available OK')
    for (const mock of [debit, refund, mail]) expect(mock).toHaveBeenCalledOnce()
  })

  test('keeps the calls of a replay that fails too', async () => {
    const { page, history, approve, replay, refund } = await ask([REFUND, FAILURE, FAILURE, MAIL, FAILURE, FAILURE])
    await approve()
    await expectTranscript(page, 'Hi / output-available', 'error')
    await replay(false)
    await expectEventually(async () => transcriptOf(await history.read())).toBe(
      'Hi / output-available output-available',
    )
    expect(refund).toHaveBeenCalledOnce()
  })

  test('keeps the text and the calls of an answer that a question stops', async () => {
    const { page, reload, approve } = await ask([REFUND, MAIL, ['So', () => gate().passed]])
    await approve()
    await expectTranscript(page, 'Hi / output-available output-available So', 'streaming')
    await page.sendMessage({ text: 'A' })
    await expectTranscript(await reload(), 'Hi / output-available output-available So / A / OK')
  })
})
