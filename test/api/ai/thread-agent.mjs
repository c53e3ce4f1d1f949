/** An agent for a thread or process. Its last answer is truncated in the first attempt. */
import { jsonSchema } from 'ai'
import { MockLanguageModelV4 } from 'ai/test'
import { answer } from './durable-agent.mjs'

export default function run(_, ctx) {
  const finish = { type: 'finish', finishReason: { unified: 'stop' }, usage: { inputTokens: {}, outputTokens: {} } }
  function* parts({ role, content }) {
    if (role === 'user') return yield* [{ type: 'tool-call', toolCallId: '1', toolName: 'look', input: '{}' }, finish]
    yield { type: 'text-start', id: '0' }
    yield { type: 'text-delta', id: '0', delta: `${content[0].output.value}, answer of attempt ${ctx.attempt}` }
    if (ctx.attempt > 1) yield finish
  }
  const model = new MockLanguageModelV4({
    doStream: async ({ prompt }) => ({ stream: ReadableStream.from(parts(prompt.at(-1))) }),
  })
  const look = { inputSchema: jsonSchema({}), execute: () => `tool of attempt ${ctx.attempt}` }
  return answer({ model, tools: { look }, prompt: 'Hi' }, ctx)
}
