/** Tests the search by input in a browser. */
import { expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { createFixture, serve } from '../../support/dashboard.ts'

test('a search can be stopped and continued, and cancels only the jobs that it found', async () => {
  const { client: hf } = createFixture()
  onTestFinished(() => hf.close())
  const { id } = await hf.enqueue('send', { to: '<i>Zoë</i>' })
  await hf.enqueueMany([Buffer.of(255), ...Array(1_100).fill('bob')].map((input) => ({ job: 'send', input })))
  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click()

  await page.route(/cursor=/, () => {})
  await page.goto(`${await serve(hf.dashboard({ authorize: () => 'act' }))}/jobs?state=queued&input=zoë`)
  await click('Stop')
  await page.unroute(/cursor=/)
  await click('Search older jobs')
  await page.getByText('Could not search 1 job.').waitFor()
  await page.getByText('{"to":"<i>Zoë</i>"}').waitFor()
  await click('Select all found')
  expect(await page.getByText('All matching').count()).toBe(0)
  await click('Cancel 1…')
  const [request] = await Promise.all([page.waitForRequest(/api\/operations$/), click('Cancel 1')])
  expect(request.postDataJSON().ids).toEqual([id])
  await page.waitForURL(/operations/)
})
