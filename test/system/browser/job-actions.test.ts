/** Tests in Chromium that the actions on jobs apply to what the page showed, and that the pages tell the truth. */
import { connect, type DashboardOptions, defineJob, defineLimit, type Holdfast, handle } from 'holdfast'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { eventually } from '../../support/event.ts'
import { flowOf, runFlows, startFlows } from '../../support/order-flow.ts'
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

const SHOP_ONLY: DashboardOptions = { authorize: () => ({ can: 'all', queues: ['shop'] }) }
const DECLINED = { step: 'charge', error: 'HTTP 402' }

async function open(path: string, options?: DashboardOptions): Promise<void> {
  await page.goto(`${await serve(hf.dashboard({ authorize: () => 'act', ...options }))}${path}`)
  await page.locator('main h1').waitFor()
}

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()
const press = (name: string | RegExp) => button(name).click()
const heading = (name: string) => page.getByRole('heading', { name }).waitFor()
const stateOf = async (id = '') => (await hf.get(id))?.state
/** Shortcuts are registered after the paint. */
const afterPaint = () => page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))')
const skipToNextPoll = () => page.clock.fastForward(11_000)

test('a bulk Run now counts and runs only the backoffs in the queues of the user', async () => {
  const [backoff, approval] = await startFlows(hf, ['backoff', 'approval'])
  const [hidden] = await startFlows(hf, ['backoff'], flowOf('payroll', 'hr'))
  await open('/jobs?waitingFor=backoff', SHOP_ONLY)
  await page.getByText("step 'charge' failed: gateway is down").waitFor()
  await press(/^All matching/)
  await button('Run now…').waitFor()
  await open('/jobs?state=scheduled', SHOP_ONLY)
  await press(/^All 2/)
  await press('Run now…')
  await page.getByText('This skips 1 job in a sleep or a wait').waitFor()
  await press('Run 1 now')
  await heading('1 job promoted')
  expect(await Promise.all([backoff, approval, hidden].map(stateOf))).toEqual(['queued', 'scheduled', 'scheduled'])
})

test('Wake does not end a later wait than the one in its dialog', async () => {
  const [id = ''] = await startFlows(hf, ['sleep'])
  await open(`/jobs/${id}`)
  await press('Wake…')
  await hf.retryNow(id)
  await runFlows(hf)
  await press('Wake job')
  await page.getByRole('dialog').getByText('that wait has already ended').waitFor()
  expect(await stateOf(id)).toBe('scheduled')
})

test('a key only opens a dialog, and so does every replay', async () => {
  const [completed, redriven = '', dead] = await startFlows(hf, ['done', DECLINED, DECLINED])
  await hf.redrive(redriven)
  const delayed = await hf.enqueue(flowOf('order'), 'done', { delay: '1d' })
  const writes: string[] = []
  page.on('request', (request) => void (request.method() === 'POST' && writes.push(request.url())))
  for (const id of [redriven, dead, delayed.id, completed]) {
    await open(`/jobs/${id}`)
    await afterPaint()
    await page.keyboard.press('r')
    await page.getByRole('dialog').waitFor()
    await page.keyboard.press('Enter')
    await page.getByRole('dialog').waitFor({ state: 'hidden' })
  }
  await press('Replay all steps…')
  await heading('Run this job again?')
  expect(writes).toEqual([])
  await press('Replay job')
  await page.locator('h1 .state.is-queued').waitFor()
})

test('a read-only user gets no action from a key or a menu', async () => {
  await startFlows(hf, ['backoff', 'done'])
  await open('/jobs', { authorize: () => 'read' })
  for (const row of [1, 2]) await page.getByRole('row').nth(row).getByRole('checkbox').check()
  await afterPaint()
  await page.keyboard.type('rc?')
  expect(await page.getByRole('dialog').getByRole('heading').first().innerText()).toBe('Keyboard shortcuts')
  expect(await page.locator('.selection button').allInnerTexts()).toEqual(['Clear selection'])
})

test('a bulk cancel with a type filter shows its count, and asks for it', async () => {
  await hf.enqueueMany(Array(101).fill({ job: flowOf('order'), input: 'done' }))
  const other = await hf.enqueue(flowOf('refund'), 'done')
  await open('/jobs?state=queued&type=order')
  await press(/^All matching/)
  await press('Cancel…')
  await heading('Cancel 101 jobs?')
  expect(await button('Cancel 101').isDisabled()).toBe(true)
  await page.getByLabel('to confirm').fill('101')
  await press('Cancel 101')
  await heading('101 jobs cancelled')
  expect(await stateOf(other.id)).toBe('queued')
})

test('an error group retains the filter of its list, and shows its message on a phone', async () => {
  await startFlows(hf, [DECLINED, DECLINED])
  await startFlows(hf, [DECLINED], flowOf('refund'))
  await page.setViewportSize({ width: 375, height: 800 })
  for (const path of ['/types/order', '/dead?type=order']) {
    await open(path)
    const link = page.getByRole('link', { name: /HTTP 402/ })
    if (path.startsWith('/dead'))
      expect((await page.locator('td', { has: link }).boundingBox())?.width).toBeGreaterThan(250)
    await link.click()
    await button('Redrive 2…').waitFor()
  }
  await press('Redrive 2…')
  await press('Redrive 2')
  await heading('2 jobs redriven')
  expect((await hf.list({ replayed: false })).jobs).toMatchObject([{ type: 'refund' }])
})

test('a second Redrive of a job opens the first one', async () => {
  const [id = ''] = await startFlows(hf, [DECLINED])
  await open(`/jobs/${id}`)
  await hf.redrive(id)
  await press('Redrive')
  await page.getByText('The job was already redriven').waitFor()
})

test('shows the output of a job that finishes while its input is shown, and keeps the tab in the URL', async () => {
  const { id } = await hf.enqueue(flowOf('order'), 'done')
  await page.clock.install()
  await open(`/jobs/${id}`)
  await page.getByRole('tab', { name: 'Input' }).click()
  await page.reload()
  await press('Show input')
  await heading('Input')
  await runFlows(hf)
  await skipToNextPoll()
  await page.locator('.value').getByText('invoice sent').waitFor()
  await press('More')
  await press('Remove…')
  await press('Remove job')
  await page.waitForURL('**/jobs')
})

test('offers no Run now for a job that waits for a named limit, and says that a log was cut', async () => {
  const [limit, call] = [defineLimit('crm', [{ limit: 1, per: '1d' }]), defineJob('call')]
  const handler = handle(call, async (_, ctx) => {
    for (let line = 0; line < 101; line += 1) ctx.log.info('working')
    await ctx.take(limit)
  })
  await hf.enqueue(call, null)
  const { id } = await hf.enqueue(call, null)
  await hf.worker({ handlers: [handler], concurrency: 1 })
  await eventually(async () => (await stateOf(id)) === 'scheduled', 'the second job waits')
  await open(`/jobs/${id}`)
  await page.getByText('Earlier lines are missing').waitFor()
  expect(await page.locator('main h1').innerText()).toContain('waiting for limit')
  expect(await page.getByRole('button', { name: /Run now|Wake/ }).count()).toBe(0)
})

test('says what a search has left out, and rejects a filter that it does not understand', async () => {
  await open('/jobs?text=ada')
  await page.getByText('but not their inputs').waitFor()
  await press('+ Add filter')
  for (const [field, label, text] of [
    ['meta', 'Metadata', 'tenant'],
    ['since', 'Enqueued within', '2'],
  ] as const) {
    await page.getByLabel('Filter by').selectOption(field)
    await page.getByRole('textbox', { name: label }).fill(text)
    await page.keyboard.press('Enter')
    await page.locator('.add-filter input:invalid').waitFor()
  }
  await page.keyboard.type('h\n')
  await page.waitForURL('**/jobs?text=ada&since=2h')
  await page.locator('button:focus', { hasText: 'Add filter' }).waitFor()
  await open('/jobs?state=faild')
  await page.getByRole('alert').getByText('expected a comma-separated list').waitFor()
})

test('Back does not show cancelled search results as waiting', async () => {
  await hf.enqueue('greet', 'ada')
  await open('/jobs?input=ada')
  await press('Select all found')
  await press('Cancel 1…')
  await press('Cancel 1')
  await heading('1 job cancelled')
  await page.goBack()
  await page.locator('tbody .state.is-cancelled').waitFor()
})

test('blames the dashboard server, and not the store, for a refused key or a lost connection', async () => {
  let user: 'read' | null = 'read'
  await page.clock.install()
  await open('/jobs', { authorize: () => user })
  await page.locator('.filter-chip b').first().waitFor()
  await page.route('**/api/**', (route) => route.abort())
  await skipToNextPoll()
  await page.locator('main > .bar').getByText('Could not reach the dashboard server').waitFor()
  user = null
  await page.unroute('**/api/**')
  await skipToNextPoll()
  await page.locator('main > .bar').getByText('denied access').waitFor()
})
