/** An unfinished answer stays in the history, so a part that the provider rejects would break every later question. */
import type { UIMessage } from 'ai'
import { retry } from 'holdfast'
import { defineChat, durableModel } from 'holdfast/ai'
import { describe, expect, test } from 'vitest'
import { chatApp } from '../../support/ai/chat-app.ts'
import { ANSWER_FORMATS } from '../../support/ai/provider-formats.ts'
import { PROVIDERS, type Reply, startProviderServer } from '../../support/ai/provider-server.ts'
import { SDKS } from '../../support/ai/sdks.ts'

// The providers warn about reasoning that they omit.
Object.assign(globalThis, { AI_SDK_LOG_WARNINGS: false })

/** The first delta has only whitespace. */
const TEXT = '\n\n\n\nSo'
const blocks = [{ reasoning: 'Hm' }, { text: TEXT }]
const chat = defineChat<UIMessage>('support', { retry: retry.immediate(1) })

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { settingsOf, serve } = chatApp(sdk, { chat })

  test.each(PROVIDERS)('sends %s a valid history after a cut at any event', async (provider) => {
    const replies: Reply[] = []
    const server = await startProviderServer(() => replies.pop() ?? [{ text: 'OK' }])
    const { open } = await serve(async ({ messages }, ctx) => {
      const model = durableModel(ctx, server.model(provider, sdk.version))
      return sdk.ai.streamText({ ...(await settingsOf(messages)), model, maxRetries: 0 }).toUIMessageStream()
    })
    const { events } = ANSWER_FORMATS[provider](blocks, '', '')
    const lastDelta = events.findIndex((event) => JSON.stringify(event).includes('"So"'))
    for (const sent of events.keys()) {
      replies.push({ blocks, at: (sent + 0.5) / events.length, interrupt: () => 'close' })
      const page = open({ id: `${sent}` })
      for (const text of ['A', 'B']) await page.sendMessage({ text })
      const { input, messages = input } = Object(server.requests.at(-1)?.body)
      const contents = messages.slice(1, -1).map(({ content }: { content: unknown }) => content)
      const visible = expect.toBeOneOf([TEXT, [expect.objectContaining({ text: TEXT })]])
      expect(contents, `after ${sent} events`).toEqual(sent > lastDelta ? [visible] : [])
    }
  })
})
