/** Tests in Chromium that long names fit the screens of a phone. */
import { connect, defineJob, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { silent } from '../../support/silent.ts'

test('long names of job types, queues and releases do not widen the page', async () => {
  const [type, queue, release] = ['T'.repeat(100), 'q'.repeat(100), 'f'.repeat(100)]
  const hf = await connect('memory:', { logger: silent, release })
  onTestFinished(() => hf.close())
  await hf.worker({ id: 'worker-a', handlers: [handle(defineJob(type, { queue }), () => {})] })
  await hf.pause(queue, { reason: type })
  const url = await serve(hf.dashboard({ authorize: () => 'act' }))
  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const page = await browser.newPage({ viewport: { width: 390, height: 844 } })
  const pageWidth = () => page.evaluate('document.documentElement.scrollWidth')

  await page.goto(`${url}/queues/${queue}`)
  await page.locator('.status-banner', { hasText: type }).waitFor()
  expect(await pageWidth()).toBe(390)
  await page.goto(`${url}/types/${type}?queue=${queue}`)
  await page.getByText('Failed attempts').waitFor()
  expect(await pageWidth()).toBe(390)
  await page.goto(`${url}/workers`)
  await page.getByRole('button', { name: 'worker-a' }).click()
  await page.getByRole('link', { name: type }).waitFor()
  expect(await pageWidth()).toBe(390)
})
