/** The history stays true and usable when an answer or `onFinish` does not complete. */
import { durableModel } from 'holdfast/ai'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { chatApp } from '../../support/ai/chat-app.ts'
import { expectTranscript, transcriptOf } from '../../support/ai/chat-pages.ts'
import { ANSWER_FORMATS } from '../../support/ai/provider-formats.ts'
import { PROVIDERS, startProviderServer } from '../../support/ai/provider-server.ts'
import { finish, SDKS, toolCall } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'

const inputSchema = z.object({})

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { ai, version } = sdk
  const { settingsOf, serve, start } = chatApp(sdk)

  test.each(PROVIDERS)('sends %s only the text of a response that has ended between two items', async (provider) => {
    const isOpenAi = provider === 'openai'
    const blocks = [{ reasoning: 'Hm.' }, isOpenAi ? { image: 'AAAA' } : { search: 'cats' }, { text: 'Wait' }]
    const { events } = ANSWER_FORMATS[provider](blocks, 'id', 'model')
    const cutOff = { blocks, at: 0, interrupt: () => 'close' as const }
    const server = await startProviderServer(({ text }) => (text.includes('Next') ? [{ text: 'OK' }] : cutOff))
    const tools: Record<never, never> = isOpenAi
      ? { image_generation: server.openai(version).tools.imageGeneration() }
      : { web_search: server.anthropic(version).tools.webSearch_20250305() }
    const { open } = await serve(async ({ messages }, ctx) => {
      const model = durableModel(ctx, server.model(provider, version))
      return ai.streamText({ ...(await settingsOf(messages)), model, tools }).toUIMessageStream()
    })
    const transcripts: string[] = []
    for (const [index, { type }] of events.entries()) {
      if (index > 0 && !/output_item.done|content_block_stop/.test(type)) continue
      cutOff.at = (index + 1.5) / events.length
      const page = open({ id: `chat ${index}` })
      for (const text of ['Hi', 'Next']) await page.sendMessage({ text })
      expect(server.requests.at(-1)?.text).not.toMatch(/item_reference|"thinking"|server_tool_use|"content":\[\]/)
      transcripts.push(transcriptOf(page).replace(' / Next / OK', ''))
    }
    expect(transcripts).toEqual(['Hi', 'Hi / Hm.', 'Hi / Hm.', 'Hi / Hm. Wait'])
  })

  test('keeps the result of a tool if onFinish fails for the answer and for its stop', async () => {
    const pay = { inputSchema, execute: () => 'receipt' }
    const { page, onFinish } = await start((_, call) => [call === 1 ? toolCall('pay') : 'OK', finish()], { pay })
    onFinish.mockImplementation(({ messages }) => messages.length < 3 && Promise.reject(new Error('database down')))
    for (const text of ['Pay', 'Well?']) await page.sendMessage({ text })
    await expectTranscript(page, 'Pay / output-available OK / Well? / OK')
  })

  test('says that a call has not run if its answer stops before the server is asked', async () => {
    const refund = { inputSchema, execute: vi.fn() }
    const { page, onFinish, lastPrompt, history } = await chatApp(sdk, { killGrace: 20 }).start(
      (_, call) => [call === 1 ? toolCall('refund') : 'OK', finish()],
      { refund },
      { refund: { approver: 'server' } },
    )
    onFinish.mockReturnValueOnce(gate().passed)
    void page.sendMessage({ text: 'Refund' })
    await eventually(() => onFinish.mock.calls.length > 0, 'the end of the stream')
    await page.sendMessage({ text: 'Please' })
    expect(lastPrompt()).toContain('The tool has not run')
    expect([refund.execute.mock.calls, (await history.read()).approvals]).toEqual([[], []])
  })
})
