/** Tests in Chromium that the dashboard's main button for dead letters repeats no finished work. */
import { connect, type DashboardOptions, type Holdfast } from 'holdfast'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { failOrders, RECOVERED } from '../../support/failed-orders.ts'
import { runFailedTrip } from '../../support/saga.ts'
import { silent } from '../../support/silent.ts'

let browser: Browser
let page: Page
let hf: Holdfast

beforeAll(async () => {
  browser = await launchChromium()
})
afterAll(() => browser?.close())
beforeEach(async () => {
  hf = await connect('memory:', { logger: silent })
  page = await browser.newPage()
})
afterEach(async () => {
  await page.close()
  await hf.close({ deadline: 0 })
})

async function open(path: string, options?: DashboardOptions): Promise<void> {
  await page.goto(`${await serve(hf.dashboard({ authorize: () => 'act', ...options }))}${path}`)
  await page.locator('main h1').waitFor()
}

const press = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first().click()
const confirm = () =>
  page
    .getByRole('dialog')
    .getByRole('button', { name: /^Redrive/ })
    .click()
const storedOperation = async () => {
  const [job] = (await hf.list({ queue: 'holdfast.operations' })).jobs
  return (await hf.get(job?.id ?? ''))?.input
}
const deadOrder = async () => (await hf.list({ type: 'order', state: 'dlq' })).jobs[1]?.id ?? ''

test('recovers every order with the main buttons of the error groups, and charges none twice', async () => {
  const finish = await failOrders(hf)
  const countOpen = () => hf.count({ state: 'dlq', replayed: false })
  const total = await countOpen()
  for (let round = 0, left = total; left > 0; round += 1, left = await countOpen()) {
    expect(round).toBeLessThan(5)
    await open('/dead')
    // The groups come from a paced scan. Until it has caught up, a button can offer jobs that were already redriven.
    const tally = left === total ? '' : `: ${left} open, ${total - left} replayed or cancelled`
    await page.getByText(new RegExp(`^${total} dead letters in \\d+ error groups?${tally}$`)).waitFor()
    const action = page
      .getByRole('button', { name: /^Redrive/ })
      .or(page.getByRole('link', { name: /^Review/ }))
      .first()
    const isReview = (await action.innerText()).startsWith('Review')
    await action.click()
    if (isReview) await page.locator('main .button.is-main').click()
    await confirm()
    await page.getByRole('heading', { name: /jobs redriven/ }).waitFor()
  }
  expect(await finish()).toEqual(RECOVERED)
})

test('redrives the open dead letters of a list, with an operation that is stored as a replay', async () => {
  const finish = await failOrders(hf)
  await hf.redrive(await deadOrder())
  await open('/jobs?state=dlq&queue=orders')
  await press(/^All 100/)
  await press('Redrive…')
  await page.getByRole('heading', { name: 'Redrive 99 jobs?' }).waitFor()
  await confirm()
  await page.getByRole('heading', { name: '99 jobs redriven' }).waitFor()
  expect(await finish()).toEqual(RECOVERED)
  expect(await storedOperation()).toEqual({
    ...{ action: 'replay', resume: true, children: true, afterHook: 'reject', overMs: 0, expect: 99, total: 99 },
    ...{ by: null, queues: null, asOf: expect.any(Number), askedAt: expect.any(Number) },
    filter: { states: ['dlq'], queue: 'orders', replayed: false },
  })
})

test('redrives the selected rows, and keeps the replay under More', async () => {
  await failOrders(hf)
  await open('/jobs?state=dlq&queue=orders')
  await page.getByRole('row').nth(1).getByRole('checkbox').check()
  await press('More')
  await page.getByRole('button', { name: 'Replay 1…' }).waitFor()
  await page.keyboard.press('Escape')
  await press('Redrive 1…')
  await confirm()
  await page.getByRole('heading', { name: '1 job redriven' }).waitFor()
})

test('tells a user with restricted queues that it omits descendants', async () => {
  await failOrders(hf)
  await open(`/jobs/${await deadOrder()}`, { authorize: () => ({ can: 'all', queues: ['orders'] }) })
  await press('Redrive')
  await page.getByRole('dialog').getByText('are not included').waitFor()
  await confirm()
  await page.locator('h1 .state.is-queued').waitFor()
  expect(await storedOperation()).not.toHaveProperty('children')
  expect((await hf.stats('mail')).counts.waiting).toBe(0)
})

test('asks what a failure hook has done, and changes nothing without an answer', async () => {
  await open(`/jobs/${await runFailedTrip(hf)}`)
  await press('Redrive')
  await confirm()
  await page.getByRole('dialog').getByText('Set afterHook').waitFor()
  expect((await hf.stats('trips')).total).toBe(1)
  await page.getByLabel('If a job has triggered a failure hook').selectOption('resume')
  await confirm()
  await page.getByText('Copied from the original job').waitFor()
})
