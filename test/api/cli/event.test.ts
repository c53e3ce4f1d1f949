/** The `event` command. */
import { join } from 'node:path'
import { connect, defineEvent, defineJob, handle } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { cliOnFile, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'

const folder = temporaryFolder()

it('sends the event that explain suggests', async () => {
  const { url, text } = await cliOnFile(join(folder, 'events.db'))
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  const handlers = [
    handle(defineJob('order'), (_, ctx) => ctx.waitForEvent(defineEvent('paid'), 17, { timeout: '1d' })),
  ]
  const job = await hf.enqueue('order', null)
  await hf.runUntilEmpty({ handlers })
  expect((await text('explain', job.id)).replace(/\s+/g, ' ')).toContain('holdfast event paid 17 JSON')
  expect(await text('event', 'paid', '17', '{"cents":5}', '--keep', '1h')).toMatch(/^sent/)
  expect(await text('event', 'paid', '17')).toMatch(/^already sent/)
  await hf.runUntilEmpty({ handlers })
  expect(await job.result({ timeout: 0 })).toEqual({ cents: 5 })
})
