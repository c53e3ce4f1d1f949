/** Tests in Chromium that the screens of workflows and tenants agree with each other and offer safe actions. */
import { connect, type DashboardOptions, defineJob, type Holdfast, handle, PermanentError } from 'holdfast'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { runFailedTrip } from '../../support/saga.ts'
import { silent } from '../../support/silent.ts'
import { stepped } from '../../support/stepped.ts'

const order = defineJob('order')
const pack = defineJob<number>('pack')
const sync = defineJob<string>('sync', { queue: 'api', concurrencyKey: (tenant) => tenant })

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

const press = (name: string | RegExp) => page.getByRole('button', { name }).click()
const mainButtons = () => page.locator('main .button.is-main').allInnerTexts()
const enqueueFor = (input: string, length: number) => hf.enqueueMany(Array(length).fill({ job: sync, input }))

test('names both choices after a failure hook, and warns before a replay skips steps', async () => {
  const id = await runFailedTrip(hf)
  // The user cannot see the hook job, and still needs the warning.
  await open(`/jobs/${id}`, { authorize: () => ({ can: 'all', queues: ['trips'] }) })
  expect(await mainButtons()).toEqual(['Redrive'])
  expect(await page.locator('.why').innerText()).toMatch(/run all steps again.*Otherwise skip/)
  const warning = page.getByRole('dialog').getByRole('alert')
  await press(/^hotel done/)
  await press('Replay from here…')
  expect(await warning.innerText()).toContain('triggered a failure hook')
  await press('Go back')
  await press(/^More$/)
  await press('Replay remaining steps…')
  expect(await warning.innerText()).toContain('triggered a failure hook')
  expect((await hf.stats('trips')).total).toBe(1)
  const request = page.waitForRequest('**/replay')
  await press('Skip completed steps')
  expect((await request).postDataJSON()).toMatchObject({ resume: true, afterHook: 'resume' })
  await page.getByText('Copied from the original job').waitFor()
})

test('offers to redrive a dead letter without a hook, even if only some sub-jobs of its first call completed', async () => {
  await open(`/jobs/${await stepped(hf, 'declined')}`)
  expect(await mainButtons()).toEqual(['Redrive'])
  const { id } = await hf.enqueue(order, null)
  const handlers = [
    handle(order, (_input, ctx) => ctx.invokeMany('pack', pack, [1, 2], { concurrency: 1 })),
    handle(pack, (item) => (item === 1 ? item : Promise.reject(new PermanentError('out of stock')))),
  ]
  await hf.runUntilEmpty({ handlers })
  await open(`/jobs/${id}`)
  expect(await mainButtons()).toEqual(['Redrive'])
})

test.each([
  [['Redrive'], ['reserve', 'charge']],
  [
    ['More', 'Replay remaining steps…', 'Skip completed steps'],
    ['reserve', 'charge'],
  ],
  [['More', 'Replay…', 'Replay job'], ['charge']],
])('%j keeps the key of the step that failed, and the menu offers a new one', async (path, steps) => {
  const keys: string[] = []
  const run = (name: string, key: string) => {
    if (name !== 'charge') return
    keys.push(key)
    throw new PermanentError('the reply timed out')
  }
  const handlers = [
    handle(order, async (_input, ctx) => {
      for (const name of steps) await ctx.step(name, ({ key }) => run(name, key))
    }),
  ]
  const { id } = await hf.enqueue(order, null)
  await hf.runUntilEmpty({ handlers })
  for (const buttons of [path, ['More', 'Replay with new keys…', 'Replay with new keys']]) {
    await open(`/jobs/${id}`)
    for (const name of buttons) await page.getByRole('button', { name, exact: true }).click()
    await page.locator('h1 .state.is-queued').waitFor()
    await hf.runUntilEmpty({ handlers })
  }
  expect(keys.map((key) => key === keys[0])).toEqual([true, true, false])
})

test('finds a job that waits for approval, shows its label as text, and approves it', async () => {
  await stepped(hf, 'approval')
  const label = '<img src=x> Refund'
  const job = await hf.enqueue(order, 'secret', { label, idempotencyKey: 'o-7', metadata: { tenant: 42 } })
  const wait = { signal: '~approval/1', timeout: '1d' } as const
  const handlers = [handle(order, (_input, ctx) => ctx.waitFor('tool:refund:call-1:approval', wait))]
  await hf.runUntilEmpty({ handlers })
  await open('/jobs')
  await page.getByText('signal “approved”').waitFor()
  await page.getByLabel('Waiting for', { exact: true }).selectOption('approval')
  await page.getByText('1 found').waitFor()
  expect(await page.locator('tbody').innerText()).toMatch(/waiting for approval.*<img src=x> Refund.*o-7.*tenant=42/s)
  expect(await page.content()).not.toContain('secret')
  await page.getByText(label).click()
  await page.getByText("approval to call the tool 'refund'").waitFor()
  await press('Approve…')
  await press('Approve call')
  await page.getByText('Answer delivered').waitFor()
  await hf.runUntilEmpty({ handlers })
  expect(await job.result()).toEqual({ approved: true })
})

test('cancels only the jobs with the selected wait', async () => {
  const ids = [await stepped(hf, 'approval'), await stepped(hf, 'sleep')]
  await open('/jobs?waitingFor=signal')
  await page.getByText('All matching').click()
  await page.getByText('Cancel…').click()
  await press('Cancel 1')
  const operations = async () => (await hf.list({ state: 'completed', inputs: true })).jobs
  await expectEventually(operations).toMatchObject([{ input: { filter: { waitingFor: 'signal' } } }])
  expect(await Promise.all(ids.map(async (id) => (await hf.get(id))?.state))).toEqual(['cancelled', 'scheduled'])
})

test('searches labels only after redaction', async () => {
  await hf.enqueue(order, null, { label: 'For Ada' })
  await hf.enqueue(pack, 1, { label: 'From Ada' })
  await open('/jobs?text=ada', {
    redact: (value, { type, part }) => (type === 'pack' && part === 'label' ? null : value),
  })
  await page.getByText('1 found').waitFor()
  expect(await page.locator('.job-line b').allInnerTexts()).toEqual(['For Ada'])
})

test('says that it is scanning, and stops on request', async () => {
  const json = { nowMs: 0, filter: {}, jobs: [], looked: 10, cursor: 'more', total: null }
  await page.route('**/api/jobs?*', (route) => route.fulfill({ json }))
  await open('/jobs?waitingFor=approval')
  await page.getByText('No match in the newest 60 jobs').waitFor()
  await press('Search older jobs')
  await page.getByText(/Scanning… 0 found, [\d,]{3,} scanned/).waitFor()
  await page.getByRole('button', { name: 'Stop' }).press('Enter')
  await page.getByText('No match in the newest').waitFor()
})

test('gives a suspended caller the same state in its header and in the diagram', async () => {
  const { id } = await hf.enqueue(order, null)
  await hf.runUntilEmpty({ handlers: [handle(order, (_input, ctx) => ctx.invoke('pack', pack, 1, { queue: 'far' }))] })
  await open(`/jobs/${id}`)
  const states = [page.locator('h1 .state'), page.locator('.card[aria-current] .card-status')]
  expect(await Promise.all(states.map((state) => state.innerText()))).toEqual([
    'waiting for sub-job',
    'waiting for sub-job',
  ])
  expect(await mainButtons()).toEqual([])
  expect(await page.locator('.why').innerText()).toMatch(/suspended until its sub-jobs finish/i)
})

test('counts the jobs that wait at the limit of their key in a fair queue', async () => {
  const [started, end] = [gate(), gate()]
  onTestFinished(() => end.open())
  await hf.setPolicy('api', { fair: true, maxPerKey: 1 })
  await enqueueFor('acme', 185)
  const run = (): Promise<void> => {
    started.open()
    return end.passed
  }
  await hf.worker({ handlers: [handle(sync, run)] })
  await started.passed
  await open('/queues/api')
  expect(await page.locator('.queue-keys').filter({ hasText: 'acme' }).innerText()).toContain('184 jobs are blocked')
  expect(await page.getByText('1 key at').innerText()).toBe('1 key at the concurrency limit: acme')
  end.open()
})

test('the overview starts its charts at the first data, and leads to a paused key', async () => {
  await hf.pause('api', { key: 'acme', reason: 'token expired' })
  await enqueueFor('acme', 3)
  await enqueueFor('globex', 1)
  await hf.runUntilEmpty({ handlers: [handle(sync, () => {})] })
  await open('/')
  expect(await page.locator('.spans [aria-current]').innerText()).toBe('Auto')
  const minutes = page.getByRole('table', { name: 'Throughput' }).locator('tbody tr')
  await minutes.first().waitFor({ state: 'attached' })
  expect(await minutes.count()).toBe(2)
  const finding = page
    .locator('.findings li')
    .filter({ hasText: /key acme has been paused.*token expired.*3 jobs ready/ })
  await finding.getByRole('link', { name: 'View queue' }).click()
  await press('Resume key acme')
  await page.locator('.status-banner').filter({ hasNotText: 'acme' }).waitFor()
})

test('the overview marks a ready count that is a lower bound', async () => {
  await enqueueFor('acme', 1)
  await page.route('**/api/overview*', async (route) => {
    const json = await (await route.fetch()).json()
    const counts = { ...json.counts, queued: { count: 10_000, isMore: true } }
    await route.fulfill({ json: { ...json, ready: 10_000, counts } })
  })
  await open('/')
  expect(await page.locator('.tiles a').innerText()).toBe('10,000+')
})
