/** Tests SDK 7's `toolApproval`, and the contexts of its tools after an approval. */
import type { ToolApprovalConfiguration, ToolSet } from 'ai'
import type { JobContext } from 'holdfast'
import { chatResponse, chatRoute, durableApproval, durableModel, durableTools, handleChat } from 'holdfast/ai'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { approvalOf, expectTranscript, openPage, support } from '../../support/ai/chat-pages.ts'
import { startProviderServer } from '../../support/ai/provider-server.ts'
import { openStore, SDKS, startAgent } from '../../support/ai/sdks.ts'
import { eventually } from '../../support/event.ts'

type Setting = ToolApprovalConfiguration<ToolSet, unknown>
const [sdk] = SDKS
const { ai, defaults } = sdk
const newTool = () => ({ description: 'A tool', inputSchema: z.object({}), execute: vi.fn(() => 'ran') })

/** Each argument lists the tool calls of one answer. */
async function startModel(...answers: string[][]) {
  const server = await startProviderServer(
    (_, call) => answers[call - 1]?.map((tool) => ({ tool })) ?? [{ text: 'OK' }],
  )
  return { model: server.model('openai', 7), requests: server.requests }
}

describe.each(['streamText', 'generateText'] as const)('%s in a job', (method) => {
  test.each([true, false])('suspends for an approval, and decides each call once (approved: %s)', async (approved) => {
    const { model, requests } = await startModel(['look', 'drop'], ['pay'])
    const tools = { look: newTool(), drop: newTool(), pay: newTool() }
    const statuses = { look: 'approved', drop: { type: 'denied', reason: 'Never.' }, pay: 'user-approval' } as const
    const decide = vi.fn((name: string) => statuses[name as 'pay'])
    const { hf, job } = await startAgent(async (ctx) => {
      const result = await (ai[method] as typeof ai.generateText)({
        ...defaults,
        model: durableModel(ctx, model),
        tools: durableTools(ctx, tools),
        toolApproval: approved
          ? durableApproval(ctx, ({ toolCall }) => decide(toolCall.toolName))
          : durableApproval(ctx, { look: 'approved', drop: statuses.drop, pay: () => decide('pay') }),
      })
      return await result.text
    })
    const page = sdk.openChat((request) => chatResponse(hf, job.id, request))
    await page.sendMessage({ text: 'Hi' })
    await eventually(async (see) => see((await hf.get(job.id))?.state) === 'scheduled', 'the suspension')
    expect(tools.pay.execute).not.toHaveBeenCalled()
    await page.addToolApprovalResponse({ id: approvalOf(page), approved })
    await expectTranscript(page, `Hi / output-available output-error output-${approved ? 'available' : 'denied'} OK`)
    expect(Object.values(tools).map(({ execute }) => execute.mock.calls.length)).toEqual([1, 0, Number(approved)])
    expect([requests.length, decide.mock.calls.length]).toEqual([3, approved ? 3 : 1])
    expect(requests[1]?.text).toContain('denied. Never.')
  })

  test.each([
    ['BAD_STEP', 'user-approval'],
    ['INVALID_ARGUMENT', true],
  ])('fails with %s and runs no tool', async (code, status) => {
    const { model } = await startModel(['pay'])
    const pay = newTool()
    const { failure } = await startAgent(async (ctx) => {
      const durable = durableTools(ctx, { pay })
      const toolApproval = durableApproval<Setting>(ctx, { pay: status as never })
      const tools: ToolSet = code === 'BAD_STEP' ? { pay } : durable
      return await (await ai[method]({ ...defaults, model: durableModel(ctx, model), tools, toolApproval })).text
    })
    expect(await failure()).toContain(`dlq ${code}`)
    expect(pay.execute).not.toHaveBeenCalled()
  })
})

describe.each([true, false])('a chat (durableApproval: %s)', (isWrapped) => {
  type Settings = (ctx: JobContext) => { readonly tools: ToolSet; readonly toolApproval: Setting }

  async function serve(answers: string[][], settingsOf: Settings, onFinish = () => {}) {
    const { model, requests } = await startModel(...answers)
    const hf = await openStore()
    const handler = handleChat(
      support,
      async ({ messages }, ctx) => {
        const { tools, toolApproval, ...rest } = settingsOf(ctx)
        const result = ai.streamText({
          ...rest,
          model: durableModel(ctx, model),
          tools: durableTools(ctx, tools),
          toolApproval: isWrapped ? durableApproval<Setting>(ctx, toolApproval) : toolApproval,
          messages: await ai.convertToModelMessages(messages),
          stopWhen: defaults.stopWhen,
        })
        return result.toUIMessageStream()
      },
      { onFinish },
    )
    await hf.worker({ handlers: [handler], poll: 20 })
    const page = openPage(sdk, chatRoute(hf, support, { authorize: () => true }))
    await page.sendMessage({ text: 'Hi' })
    return { hf, page, requests }
  }

  test.each([[['add', 'pay']], [['add', 'confirm', 'pay']]])('keeps the cart through %j', async (names) => {
    const orders: string[] = []
    const { page, requests } = await serve(
      names.map((name) => [name]),
      () => {
        const cart: string[] = []
        const add = { ...newTool(), execute: () => cart.push('secret') }
        const pay = { ...newTool(), execute: () => orders.push(cart.join()) }
        return {
          tools: { add, confirm: newTool(), pay },
          toolsContext: { add: { cart }, pay: { cart } },
          toolApproval: { confirm: 'user-approval', pay: () => (cart.length > 0 ? 'user-approval' : undefined) },
        }
      },
    )
    for (let finished = 1; finished < names.length; finished++) {
      await expectTranscript(page, `Hi / ${'output-available '.repeat(finished)}approval-requested`)
      await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    }
    await expectTranscript(page, `Hi / ${'output-available '.repeat(names.length)}OK`)
    expect(orders).toEqual(['secret'])
    expect(JSON.stringify(page.messages)).not.toContain('secret')
    expect(requests.at(-1)?.body.tools).toEqual(requests[0]?.body.tools)
  })

  test.each([undefined, 'approved'] as const)('asks no approval for a call that ran as %s', async (before) => {
    const pay = newTool()
    const { hf, page } = await serve(
      [['pay']],
      ({ attempt }) => ({ tools: { pay }, toolApproval: { pay: attempt === 1 ? before : 'user-approval' } }),
      vi.fn().mockRejectedValueOnce(new Error('run again')),
    )
    await expectTranscript(page, 'Hi / output-available OK', isWrapped ? 'ready' : 'error')
    const { jobs } = await hf.list({ state: 'dlq' })
    expect(jobs.map(({ lastFailure }) => lastFailure?.code)).toEqual(isWrapped ? [] : ['BAD_STEP'])
    expect(pay.execute).toHaveBeenCalledOnce()
  })
})
