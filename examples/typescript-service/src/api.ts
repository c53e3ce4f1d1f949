import { once } from 'node:events'
import express, { type ErrorRequestHandler } from 'express'
import { connect, isHoldfastError } from 'holdfast'
import { sendWelcome } from './jobs.js'

const hf = await connect(process.env.HOLDFAST_URL ?? 'sqlite:./jobs.db')
const app = express()

app.post('/emails', express.json(), async (request, response) => {
  const job = await hf.enqueue(sendWelcome, request.body)
  response.status(202).json({ id: job.id, statusUrl: `/emails/${job.id}` })
})

// A job id contains one slash, so it takes two segments of the path.
app.get('/emails/:queue/:key', async (request, response) => {
  const job = await hf.job(
    sendWelcome,
    `${request.params.queue}/${request.params.key}`,
  )
  const detail = await job?.get()
  if (detail)
    response.json({ state: detail.state, messageId: detail.output?.messageId })
  else response.sendStatus(404)
})

const onError: ErrorRequestHandler = (error, _request, response, next) => {
  if (!isHoldfastError(error)) next(error)
  else if (error.category === 'caller')
    response.status(400).json({ error: error.message })
  else if (error.category === 'unavailable')
    response.status(503).json({ error: error.code })
  else next(error)
}
app.use(onError)

const server = app.listen(Number(process.env.PORT ?? 3000))
await once(server, 'listening')

const stop = () => server.close(() => hf.close())
process.once('SIGTERM', stop)
process.once('SIGINT', stop)
console.log('API ready')
