import assert from 'node:assert/strict'
import { test } from 'node:test'
import { connect } from 'holdfast'
import { handlers, type Services } from './handlers.js'
import { sendWelcome } from './jobs.js'

test('sends a welcome email', async (t) => {
  const hf = await connect('memory:')
  t.after(() => hf.close())
  const sendMail = t.mock.fn<Services['sendMail']>(async () => 'message-1')

  const job = await hf.enqueue(sendWelcome, {
    to: 'ada@example.org',
    name: 'Ada',
  })
  await hf.runUntilEmpty({ handlers, context: { sendMail } })

  assert.deepEqual(await job.result({ timeout: 0 }), { messageId: 'message-1' })
  assert.equal(sendMail.mock.calls[0]?.arguments[0].text, 'Welcome, Ada!')
})
