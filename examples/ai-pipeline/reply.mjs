// Adds an operator's reply to a chat. Run: node examples/ai-pipeline/reply.mjs acme.old "How can I help?"
import { randomUUID } from 'node:crypto'
import { chatHistory } from 'holdfast/ai'
import { chat, hf } from './entities.mjs'

const [chatId, text] = process.argv.slice(2)
if (text) {
  const reply = { id: randomUUID(), role: 'assistant', metadata: { author: 'Staff' }, parts: [{ type: 'text', text }] }
  await chatHistory(hf, chat, chatId).write({ append: [reply] })
} else {
  console.error('Usage: node reply.mjs CHAT_ID TEXT')
  process.exitCode = 2
}
await hf.close()
