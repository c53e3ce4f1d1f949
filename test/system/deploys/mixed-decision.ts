/** A server approval whose jobs are divided between the workers and routes of two builds. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import type { UIMessage } from 'ai'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { importFrom } from '../../released/import-from.mjs'
import { expectTranscript, openPage, transcriptOf } from '../../support/ai/chat-pages.ts'
import { finish, SDKS, toolCall } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { CURRENT_DIST } from '../stores/released/use-release.ts'

const [sdk] = SDKS
const { ai } = sdk
const inputSchema = z.object({})

/** The points of an approval, in order. */
const POINTS = [
  'before the decision',
  'before the handler',
  'during the refund',
  'during the next model call',
  'during the next tool',
  'during a suspension',
  'during the text',
  'during onFinish',
] as const
type Point = (typeof POINTS)[number]

interface Scene {
  readonly url: string
  readonly namespace?: string
  readonly effects: string[]
  readonly suspends?: boolean
  reach(point: Point): unknown
}

/** The model refunds, sends a mail, and then answers. It answers any other question with "Soon". */
async function openBuild(dist: string, { url, namespace, effects, suspends, reach }: Scene) {
  const { connect, retry }: typeof import('holdfast') = await import(join(dist, 'src/index.js'))
  const build: typeof import('holdfast/ai') = await importFrom(dist, 'ai/ai.js')
  const hf = await connect(url, { namespace, logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  const model = sdk.mockModel(({ prompt }) => {
    const last = JSON.stringify(prompt.at(-1))
    if (last.includes('mail-1')) return ['Do', () => reach('during the text'), 'ne', finish()]
    if (last.includes('refund-1')) return [() => reach('during the next model call'), toolCall('mail'), finish()]
    return [last.includes('Hi') ? toolCall('refund') : 'Soon', finish()]
  })
  const toolAt = (point: Point, effect: string) => ({
    inputSchema,
    execute: () => Promise.resolve(reach(point)).then(() => effects.push(effect)),
  })
  const tools = { refund: toolAt('during the refund', 'paid'), mail: toolAt('during the next tool', 'mailed') }
  const chat = build.defineChat<UIMessage>('support', { retry: retry.immediate(2) })
  const handler = build.handleChat(
    chat,
    async (turn, ctx) => {
      await reach('before the handler')
      const result = ai.streamText({
        model: build.durableModel(ctx, model),
        tools: build.durableTools(ctx, tools, { refund: { approver: 'server' } }),
        messages: await ai.convertToModelMessages(turn.messages),
        stopWhen: ai.stepCountIs(5),
        prepareStep: ({ stepNumber }) =>
          suspends && stepNumber === 1 ? ctx.waitFor('go', { timeout: '1h' }).then(() => ({})) : {},
        onError() {},
      })
      return result.toUIMessageStream()
    },
    { onFinish: () => reach('during onFinish') },
  )
  const history = build.chatHistory(hf, chat, 'one')
  return {
    hf,
    history,
    route: build.chatRoute(hf, chat, { authorize: () => true }),
    work: () => hf.worker({ handlers: [handler], poll: 20, killGrace: 0 }),
    isIdle: async () => (await hf.list()).jobs.every(({ state }) => ['completed', 'cancelled'].includes(state)),
    async approve() {
      await eventually(async () => (await history.read()).approvals.length > 0, 'the request')
      for (const { jobId, id } of (await history.read()).approvals)
        await build.answerApproval(hf, jobId, { id, approved: true })
    },
  }
}

/** The builds divide an answer into messages differently. */
const partsOf = (chat: { messages: UIMessage[] }): string => transcriptOf(chat).replaceAll(' / ', ' ')

export function mixedDecisionSuite(previousDist: () => string, folder: string): void {
  async function openBuilds(options: Pick<Scene, 'suspends'> = {}) {
    const effects: string[] = []
    const scene = { ...options, url: `sqlite:${join(folder, `${randomUUID()}.db`)}`, effects, reach: vi.fn() }
    return { ...scene, previous: await openBuild(previousDist(), scene), current: await openBuild(CURRENT_DIST, scene) }
  }

  describe.each([
    ['a deploy', false],
    ['a deploy', true],
    ['a rollback', false],
    ['a rollback', true],
  ])('an approval pays once and answers once with %s (moved on: %s)', (change, hasMovedOn) => {
    test.each(POINTS)('%s', async (point) => {
      const suspends = point === 'during a suspension'
      const { previous, current, effects, reach } = await openBuilds({ suspends })
      const [first, second] = change === 'a deploy' ? [previous, current] : [current, previous]
      const worker = await first.work()
      const onError = vi.fn()
      const pages = [openPage(sdk, first.route, { onError }), openPage(sdk, second.route, { onError })] as const
      for (const text of hasMovedOn ? ['Hi', 'When?'] : ['Hi']) await pages[0].sendMessage({ text })
      await pages[1].resumeStream()

      reach.mockClear().mockImplementation((reached) => reached === point && gate().passed)
      const suspended = async () => (await first.hf.list({ waitingFor: 'signal' })).jobs[0]?.id
      if (point === 'before the decision') await worker.stop()
      await first.approve()
      if (suspends) await eventually(async () => effects.length === 2 && !!(await suspended()), point)
      else if (point !== 'before the decision') await eventually(() => reach.mock.calls.flat().includes(point), point)
      await worker.stop({ deadline: 0 })
      reach.mockReset()
      if (suspends) await second.hf.signal(String(await suspended()), 'go', null)
      await second.work()

      const expected = `Hi output-available${hasMovedOn ? ' When? Soon' : ''} output-available Done`
      for (const page of pages)
        await expectEventually(() => `${page.status}: ${partsOf(page)}`).toBe(`ready: ${expected}`)
      await eventually(second.isIdle, 'the last job')
      for (const { history } of [first, second]) expect(partsOf(await history.read())).toBe(expected)
      expect([effects, onError.mock.calls]).toEqual([['paid', 'mailed'], []])
    })
  })

  test.each(Object.entries(CHAOS_STORES))(
    'a chat awaits its approval through a deploy and a rollback on %s',
    async (_, openStore) => {
      const store = await openStore()
      onTestFinished(() => store.stop())
      // The previous release creates the store, so the deploy migrates it while the chat waits.
      for (const [namespace, from, to] of [
        ['deploy', previousDist(), CURRENT_DIST],
        ['rollback', CURRENT_DIST, previousDist()],
      ] as const) {
        const scene: Scene = { url: store.url, namespace, effects: [], reach() {} }
        const first = await openBuild(from, scene)
        const worker = await first.work()
        await openPage(sdk, first.route).sendMessage({ text: 'Hi' })
        await eventually(async () => (await first.history.read()).approvals.length > 0, 'the request')

        const second = await openBuild(to, scene)
        await second.work()
        await worker.stop()
        await second.approve()
        for (const { history } of [first, second])
          await expectEventually(async () => partsOf(await history.read())).toBe(
            'Hi output-available output-available Done',
          )
        await eventually(second.isIdle, 'the last job')
        expect(scene.effects, namespace).toEqual(['paid', 'mailed'])
      }
    },
  )

  test('the current route serves a page while the previous worker continues the answer to an approval', async () => {
    const { previous, current, reach } = await openBuilds()
    const worker = await current.work()
    const onError = vi.fn()
    const page = openPage(sdk, current.route, { onError })
    for (const text of ['Hi', 'When?']) await page.sendMessage({ text })
    const written = gate()
    const timesAt = (point: Point) => reach.mock.calls.filter(([reached]) => reached === point).length
    reach.mockImplementation((point) => point === 'during the text' && written.passed)
    await current.approve()
    await expectTranscript(page, 'Hi / output-available / When? / Soon / output-available Do', 'streaming')
    await worker.stop({ deadline: 0 })
    await previous.work()
    await eventually(() => timesAt('during the text') === 2, 'the second attempt')
    written.open()
    await expectTranscript(page, 'Hi / output-available / When? / Soon / output-available Done')
    expect(onError).not.toHaveBeenCalled()
  })

  test('the previous route keeps the later tool calls of an approval whose answer has failed', async () => {
    const { previous, current, reach } = await openBuilds()
    reach.mockImplementation((point) => point === 'during the text' && Promise.reject(new Error('down')))
    await current.work()
    const page = openPage(sdk, previous.route)
    await page.sendMessage({ text: 'Hi' })
    await current.approve()
    await eventually(() => page.status === 'error', 'the failure')
    await page.sendMessage({ text: 'When?' })
    await expectTranscript(page, 'Hi / output-available output-available Do / When? / Soon')
  })
}
