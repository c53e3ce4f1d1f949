/** Writes that approach or exceed the size limit of a history. */
import type { UIMessage } from 'ai'
import { connect } from 'holdfast'
import { chatHistory } from 'holdfast/ai'
import { expect, onTestFinished, test, vi } from 'vitest'
import { textMessage } from '../../support/ai/chat-app.ts'
import { support } from '../../support/ai/chat-pages.ts'

const LIMIT = 75_000
const LONG = 'x'.repeat(80_000)
const SHORT = textMessage('assistant', 'a')
const withParts = (...parts: object[]) => ({ ...SHORT, parts }) as UIMessage
const LARGE = withParts({ type: 'text', text: LONG })
const many = (length: number) => Array.from({ length }, (_, index) => textMessage('user', `${index}`))

async function write(change: object) {
  const hf = await connect('memory:', { payloadBytesMax: 100_000 })
  onTestFinished(() => hf.close())
  const history = chatHistory(hf, support, 'one')
  await history.write({ ...change, version: (await history.read()).version })
}

test.each(['append', 'messages'])('refuses too many small items in %s before it copies any', async (field) => {
  const toJSON = vi.fn()
  const refusal = { code: 'PAYLOAD_TOO_LARGE', details: { limit: LIMIT } }
  await expect(write({ [field]: [{ ...SHORT, metadata: { toJSON } }, ...many(1_800)] })).rejects.toMatchObject(refusal)
  expect(toJSON).not.toHaveBeenCalled()
})

test.each([
  ['small messages up to the limit', { append: many(1_120) }],
  ['a large message that it removes', { messages: [LARGE], remove: [LARGE.id] }],
  ['a large message that it replaces', { messages: [LARGE], append: [SHORT] }],
  ['a large message without content', { append: [{ ...withParts({ type: 'step-start' }), metadata: LONG }] }],
  ['large metadata with a small JSON', { append: [{ ...SHORT, metadata: { LONG, toJSON: () => 1 } }] }],
  [
    'a large unfinished call',
    { append: [withParts({ type: 'tool-a', toolCallId: 'a', state: 'input-streaming', input: LONG })] },
  ],
])('accepts a write of %s', async (_, change) => {
  await expect(write(change)).resolves.toBeUndefined()
})
