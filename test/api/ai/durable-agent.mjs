import { stepCountIs, streamText } from 'ai'
import { durableModel, durableTools } from 'holdfast/ai'

export async function answer({ model, tools, prompt }, ctx) {
  const result = streamText({
    model: durableModel(ctx, model),
    tools: durableTools(ctx, tools),
    prompt,
    stopWhen: stepCountIs(5),
    onError: () => {},
  })
  return await result.text
}
