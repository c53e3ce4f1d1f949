/** A chat for a thread. It suspends its job in the middle of the answer. */
import { createUIMessageStream } from 'ai'
import { defineChat, handleChat } from 'holdfast/ai'

export default handleChat(defineChat('support'), (_, ctx) =>
  createUIMessageStream({
    generateId: () => ctx.jobId,
    async execute({ writer }) {
      writer.write({ type: 'data-before', data: 1 })
      await ctx.waitFor('go', { timeout: '1h' })
      writer.write({ type: 'data-after', data: 2 })
    },
  }),
)
