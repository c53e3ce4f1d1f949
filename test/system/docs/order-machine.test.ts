/** Drives examples/order-machine in Chromium. A mock service answers at once or never, so no assertion is timed. */
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { launchChromium, watchRequests } from '../../support/chromium.ts'
import { type CliProcess, startNode, temporaryFolder } from '../../support/cli.ts'
import { installExamples } from '../../support/examples.ts'
import { freePort } from '../../support/servers/free-port.ts'

const HOUR_MS = '3600000'
const cwd = temporaryFolder()
const PORT = String(await freePort())
const base = `http://127.0.0.1:${PORT}`
const problems: string[] = []
let browser: Browser
let page: Page
let server: CliProcess | undefined

async function killServer(): Promise<void> {
  server?.child.kill('SIGKILL')
  await server?.ended
}

async function restartServer(settings: Record<string, string> = {}): Promise<void> {
  await killServer()
  const env = { PORT, ADMIN_PASSWORD: 'test', LATENCY_MS: '1', PAY_WITHIN_MS: HOUR_MS, ...settings }
  server = startNode(['examples/order-machine/server.mjs'], { cwd, env })
  await server.said(base)
}

const press = (name: string) => page.getByRole('button', { name }).click()
const see = (text: string) => page.getByText(text).waitFor()
const readButtons = () => page.locator('#buttons').getByRole('button').allTextContents()

async function placeOrder(): Promise<void> {
  await page.goto(base)
  await press('New order')
}

beforeAll(async () => {
  installExamples(cwd)
  browser = await launchChromium()
  page = await browser.newPage({ httpCredentials: { username: 'admin', password: 'test' } })
  watchRequests(page.context(), base, (problem) => problems.push(problem))
  page.on('pageerror', ({ message }) => problems.push(message))
})

afterEach(() => expect(problems.splice(0)).toEqual([]))
afterAll(() => Promise.all([killServer(), browser?.close()]))

test('an order survives SIGKILL and a declined card, ships, and is refunded', async () => {
  await restartServer({ LATENCY_MS: HOUR_MS })
  await placeOrder()
  await press('Try a declined card')
  await see('Charging your card')
  expect(await readButtons()).toEqual([])
  await restartServer()
  await see('The card was declined.')
  await press('Pay')
  await see('INV-')
  expect(await readButtons()).toEqual(['Mark as packed', 'Refund'])
  await press('Mark as packed')
  await see('Your order has shipped')
  await press('Refund')
  await see('Your payment was refunded')
  expect(await readButtons()).toEqual([])
  await page.getByRole('link', { name: 'Open the dashboard' }).click()
  await page.locator('.statechart [aria-current]').getByText('refunded').waitFor()
})

test('an unpaid order expires, and an unknown order is reported', async () => {
  await restartServer({ PAY_WITHIN_MS: '100' })
  await placeOrder()
  await see('This order has expired')
  expect(await readButtons()).toEqual([])
  await page.goto(`${base}/?order=00000000`)
  await see('This order was not found.')
})
