import { stepCountIs, streamText } from 'ai'

export async function answer({ model, tools, prompt }) {
  const result = streamText({
    model,
    tools,
    prompt,
    stopWhen: stepCountIs(5),
    onError: () => {},
  })
  return await result.text
}
