// The HTTP API of the page, as a Fetch API handler. The same code works in Hono or Next.js.
import { chatResponse } from 'holdfast/ai'
import { z } from 'zod'
import { chat, hf, tokensLeft } from './entities.mjs'

const Question = z.object({
  id: z.string().regex(/^[\w-]{1,64}$/),
  role: z.literal('user'),
  parts: z.tuple([z.object({ type: z.literal('text'), text: z.string().min(1).max(2_000) })]),
})

const refuse = (status, text) => new Response(text, { status })

export async function route(request) {
  const url = new URL(request.url)
  // This example has no login, so it only keeps other websites out. Check your user's session here.
  const isLocal = ['127.0.0.1', 'localhost'].includes(url.hostname)
  if (!isLocal || (request.headers.get('origin') ?? url.origin) !== url.origin) return refuse(403, 'Access is denied.')
  const [, id, stream] = /^\/api\/chat\/(\w{1,32}\.\w{1,32})(\/stream)?$/.exec(url.pathname) ?? []
  if (id === undefined) return refuse(404, 'This chat does not exist.')

  const conversation = hf.entity(chat, id)
  // The oldest unfinished turn blocks the later ones, so that is the turn to resume, approve or stop.
  const jobs = (await conversation.messages({ limit: 20 })).jobs.filter(({ entity }) => entity.message === 'ask')
  const turn = jobs.findLast(({ finishedAt }) => finishedAt === null) ?? jobs[0]
  if (stream) return chatResponse(hf, turn?.id, request)
  if (request.method !== 'POST')
    return Response.json({ messages: await readHistory(conversation, turn), tokensLeft: await tokensLeft(id) })

  const message = (await request.json().catch(() => null))?.message
  const options = { messages: [message] }
  if (message?.role === 'assistant')
    return chatResponse(hf, jobs.find((job) => job.id === message.id)?.id, request, options)
  const { data: question } = Question.safeParse(message)
  if (question === undefined) return refuse(400, 'Send a text of 1 to 2,000 characters.')
  if ((await tokensLeft(id)) === 0) return refuse(429, 'Your token budget for today is used up.')
  const job = await conversation.send('ask', question, { idempotencyKey: question.id })
  return chatResponse(hf, job.id, request, options)
}

/** The state has only the finished turns. The question of the current turn is the input of its job. */
async function readHistory(conversation, turn) {
  const { messages = [] } = (await conversation.state()) ?? {}
  if (turn === undefined || messages.some(({ id }) => id === turn.id)) return messages
  return [...messages, (await hf.get(turn.id)).input]
}
