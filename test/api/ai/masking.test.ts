/** The guide's way to mask a model's text. */
import type { LanguageModelMiddleware } from 'ai'
import { chatResponse, durableModel } from 'holdfast/ai'
import { expect, test } from 'vitest'
import { finish, SDKS, startAgent } from '../../support/ai/sdks.ts'

const maskCards: LanguageModelMiddleware = {
  async wrapGenerate({ doGenerate }) {
    const result = await doGenerate()
    const content = result.content.map((part) =>
      part.type === 'text' ? { ...part, text: part.text.replace(/\d{16}/g, '****') } : part,
    )
    return { ...result, content }
  },
}

test.each(SDKS)('a middleware inside durableModel masks every copy, in AI SDK $version', async ({ ai, mockModel }) => {
  const model = ai.wrapLanguageModel({
    model: mockModel(() => ['card 4242424242424242', finish()]),
    middleware: [ai.simulateStreamingMiddleware(), maskCards],
  })
  const { hf, job } = await startAgent((ctx) => ai.streamText({ model: durableModel(ctx, model), prompt: 'Hi' }).text)
  await job.result()
  const watched: unknown[] = []
  for await (const each of hf.watch(job.id)) watched.push(each)
  const response = await chatResponse(hf, job.id, new Request('http://localhost'))
  for (const copy of [JSON.stringify(watched), JSON.stringify(await hf.steps(job.id)), await response.text()]) {
    expect(copy).toContain('card ****')
    expect(copy).not.toContain('4242424242424242')
  }
})
