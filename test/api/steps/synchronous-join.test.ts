/** A thread cannot join a synchronous transaction, which only SQLite has. */
import { join } from 'node:path'
import { connect, defineJob, inThread } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { paid } from '../../support/handlers/steps/joins.mjs'
import { silent } from '../../support/silent.ts'

const JOINS = new URL('../../support/handlers/steps/joins.mjs', import.meta.url)
const url = `sqlite:${join(temporaryFolder(), 'jobs.db')}`

it('fails a synchronous transaction in a thread that enqueues, and names the fix', async () => {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const flow = defineJob('flow', { workflow: true })
  const { id } = await hf.enqueue(flow, { url, isSynchronous: true })
  await hf.runUntilEmpty({ handlers: [inThread(flow, JOINS)], concurrency: 1, context: {} })
  const message = expect.stringContaining('make the call in a step after the transaction')
  expect(await hf.get(id)).toMatchObject({ state: 'dlq', lastFailure: { message } })
  expect((await hf.list({ queue: 'shipping' })).jobs).toEqual([])
  expect(await hf.stream('orders').read()).toEqual([])
  expect((await hf.sendEvent(paid, 'order', 0)).deduplicated).toBe(false)
})
