/** An agent whose tools fill a cart, and whose structured answer is malformed in the first attempt. */
import { generateText, jsonSchema, Output, stepCountIs } from 'ai'
import { MockLanguageModelV4 } from 'ai/test'
import * as current from 'holdfast/ai'

export default async function run(_, ctx, { durableModel, durableTools } = current) {
  const calls = ['a', 'b'].map((toolCallId) => ({ type: 'tool-call', toolCallId, toolName: 'add', input: '{}' }))
  const text = ctx.attempt === 1 ? 'Sorry' : JSON.stringify({ attempt: ctx.attempt })
  const model = new MockLanguageModelV4({
    doGenerate: async ({ prompt }) => ({
      content: prompt.length === 1 ? calls : [{ type: 'text', text }],
      finishReason: { unified: prompt.length === 1 ? 'tool-calls' : 'stop' },
      usage: { inputTokens: {}, outputTokens: {} },
      warnings: [],
    }),
  })
  const cart = []
  const execute = (_input, { toolCallId, context }) => context.cart.push(`${toolCallId} in ${ctx.attempt}`)
  const { output } = await generateText({
    model: durableModel(ctx, model),
    tools: durableTools(ctx, { add: { inputSchema: jsonSchema({}), execute } }),
    toolsContext: { add: { cart } },
    output: Output.json(),
    stopWhen: stepCountIs(3),
    prompt: 'Hi',
  })
  return { output, cart }
}
