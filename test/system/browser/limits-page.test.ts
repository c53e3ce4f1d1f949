/** Tests the buttons for named limits in Chromium. */
import { connect, defineJob, defineLimit, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'

test('pauses a key, shows its waiter, and resumes it from the finding', async () => {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close())
  const [api, call, acme] = [defineLimit('api', [{ limit: 10, per: '1h' }]), defineJob('call'), { key: 'acme' }]
  await hf.take(api, acme)
  const url = await serve(hf.dashboard({ authorize: () => 'act' }))
  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  const button = (name: string) => page.getByRole('button', { name })
  const confirm = (name: string) => page.getByRole('dialog').getByRole('button', { name }).click()

  await page.goto(`${url}/queues`)
  await button('Pause…').click()
  await confirm('Pause limit')
  await button('Resume').waitFor()
  await hf.enqueue(call, null)
  await hf.worker({ handlers: [handle(call, (_, ctx) => ctx.take(api, acme))] })
  await expectEventually(async () => (await hf.stats()).counts.scheduled).toBe(1)
  await page.goto(`${url}/jobs`)
  await page.getByText('paused limit “api”').waitFor()
  await page.goto(url)
  await button('Resume').click()
  await confirm('Resume limit')
  await page.getByText('Resumed api.').waitFor()
  expect(await hf.limitUsage(api, acme)).toMatchObject({ pausedUntil: null })
})
