/** Tests the job screens in Chromium with real jobs. */
import { readFileSync } from 'node:fs'
import type { Server } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { connect, defineJob, type Holdfast, handle, retry } from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { launchChromium, watchRequests } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { createServer } from '../../support/http-server.mjs'
import { runRedraft, runVideo, startTalk } from '../../support/pipeline.ts'
import { silent } from '../../support/silent.ts'
import { runOrders, stepped } from '../../support/stepped.ts'

const MARKUP = `<img class="evil" src="x" onerror="alert(1)"><b>bold</b>`
const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

const send = defineJob<{ to: string }>('mail.send', { queue: 'mail', retry: retry.none() })
const odd = defineJob<{ text: string }>(MARKUP, { queue: 'odd', retry: retry.none() })

let browser: Browser
let hf: Holdfast
let server: Server
let base: string
let isDown = true
let oddId: string

beforeAll(async () => {
  browser = await launchChromium()
  hf = await connect('memory:', { logger: silent })
  await hf.worker({
    queues: ['mail', 'odd'],
    handlers: [
      handle(send, async ({ to }) => {
        if (isDown && to.startsWith('bad')) throw new TypeError(`cannot reach ${to}`)
        return { sent: true }
      }),
      handle(odd, async ({ text }, ctx) => {
        ctx.log.info({ [text]: text }, text)
        throw new Error(text)
      }),
    ],
  })
  const sent = Array.from({ length: 12 }, (_, index) =>
    hf.enqueue(send, { to: `${index % 4 === 0 ? 'bad' : 'ada'}${index}@example.com` }),
  )
  const strange = await hf.enqueue(
    odd,
    { text: MARKUP },
    { idempotencyKey: MARKUP, concurrencyKey: MARKUP, metadata: { [MARKUP]: MARKUP } },
  )
  oddId = strange.id
  await Promise.allSettled([strange, ...(await Promise.all(sent))].map((job) => job.result()))
  server = createServer(toNodeHandler(hf.dashboard({ authorize: () => 'act' })))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})

afterAll(async () => {
  await browser?.close()
  server?.closeAllConnections()
  server?.close()
  await hf?.close()
})

let context: BrowserContext
let page: Page
/** Script dialogs, page errors and Content Security Policy violations. */
let alarms: string[]

beforeEach(async () => {
  context = await browser.newContext({ viewport: { width: 1280, height: 800 } })
  page = await context.newPage()
  alarms = []
  watchRequests(context, base, (text) => alarms.push(text))
  page.on('dialog', (dialog) => {
    alarms.push(dialog.message())
    void dialog.dismiss()
  })
  page.on('pageerror', (error) => alarms.push(error.message))
  page.on('console', (message) => {
    if (message.text().includes('Content Security Policy')) alarms.push(message.text())
  })
})

afterEach(async () => {
  await context.close()
  expect(alarms).toEqual([])
})

const rows = (): Promise<string[]> => page.locator('tbody .row-link').allInnerTexts()

/** A screen registers its shortcuts after it is painted, and ignores earlier keys. */
const afterPaint = () => page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))')

test('a dead letter can be found, inspected and replayed with the keyboard alone', async () => {
  isDown = false
  await page.goto(base)
  await page.locator('nav.side').waitFor()
  await afterPaint()
  // The keys of a sequence must be at most 1.5 s apart, so the second does not wait for the page to handle the first.
  await Promise.all(['g', 'd'].map((key) => page.keyboard.press(key)))
  await page.getByRole('heading', { name: 'Dead letters' }).waitFor()
  await page.getByText('cannot reach').first().waitFor()
  const wanted = page.locator('.row-link:focus-visible', { hasText: 'cannot reach' })
  while ((await wanted.count()) === 0) await page.keyboard.press('j')
  expect(await page.evaluate<string>('getComputedStyle(document.activeElement).outlineStyle')).not.toBe('none')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: 'Affected jobs' }).waitFor()
  await page.getByRole('link', { name: 'mail.send' }).first().waitFor()
  await page.keyboard.press('j')
  await page.keyboard.press('Enter')
  await page.getByText('Dead-lettered with').waitFor()
  const source = new URL(page.url()).pathname
  await afterPaint()
  await page.keyboard.press('r')
  await page.getByRole('dialog').getByRole('button', { name: 'Go back' }).waitFor()
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await page.waitForURL((url) => url.pathname !== source)
  await page.locator('h1 .state.is-completed').waitFor()
  const replay = await hf.get(new URL(page.url()).pathname.replace('/jobs/', ''))
  expect(replay).toMatchObject({ state: 'completed', replayOf: source.replace('/jobs/', '') })
})

test('a bulk action uses the whole filter of its list', async () => {
  const confirmedFilter = async (label: RegExp): Promise<Record<string, unknown>> => {
    const request = page.waitForRequest('**/api/operations')
    await page.getByRole('dialog').getByRole('button', { name: label }).click()
    return (await request).postDataJSON().filter
  }
  // The other tests still need these jobs.
  await page.route('**/api/operations', (route) => route.fulfill({ json: { error: { message: 'not started' } } }))
  await page.goto(`${base}/jobs?state=completed&since=1w`)
  await page.getByRole('button', { name: 'All matching' }).click()
  await page.getByRole('button', { name: 'Remove…' }).click()
  expect(await confirmedFilter(/^Remove/)).toEqual({ states: ['completed'], since: expect.any(Number) })
  await page.goto(`${base}/dead?queue=odd`)
  await page.getByRole('button', { name: /^Redrive/ }).click()
  expect(await confirmedFilter(/^Redrive/)).toEqual({
    states: ['dlq'],
    queue: 'odd',
    cause: expect.any(String),
  })
})

test('renders user-supplied markup as text on every screen', async () => {
  const shown = async (): Promise<void> => {
    expect(await page.locator('.evil').count()).toBe(0)
    expect(await page.locator('main').innerText()).toContain(MARKUP)
  }
  for (const path of ['/jobs', `/jobs?queue=${encodeURIComponent(MARKUP)}`, '/dead']) {
    await page.goto(`${base}${path}`)
    await page.locator('main').getByText('onerror').first().waitFor()
    await shown()
  }
  await page.goto(`${base}/jobs/${oddId}`)
  for (const tab of ['Errors', 'Logs', 'Input', 'Fields']) {
    await page.getByRole('tab', { name: tab }).click()
    if (tab === 'Input') await page.getByRole('button', { name: 'Show input' }).click()
    await page.getByRole('tabpanel').getByText('onerror').first().waitFor()
    await shown()
  }
})

test('preloads the first request of each screen, and the script reuses the response', async () => {
  const plain = ['/', '/?hours=6', '/queues', '/queues/mail', '/workers', '/schedules', '/topics', '/streams']
  const ofJobs = ['/jobs?x=1&type=mail.send&state=dlq,completed', `/jobs/${oddId}`, `/operations/${oddId}`]
  // Pause the clock, so that nothing is polled.
  await page.clock.pauseAt(Date.now() + 60_000)
  const requested: string[] = []
  const record = ({ url = '' }): void => {
    if (url.startsWith('/api/')) requested.push(url.slice(1))
  }
  server.on('request', record)
  for (const path of [...plain, ...ofJobs, `/dead?type=${encodeURIComponent(MARKUP)}`, '/dead/none']) {
    await page.goto(`${base}${path}`)
    await page.locator('main :is(.figure, tbody tr, .why, .empty, .error-notice)').first().waitFor()
    const named = await page.locator('link[as=fetch]').getAttribute('href')
    // Ignore the follow-up requests that a screen makes after its first response.
    expect(
      requested.splice(0).filter((url) => !/\/logs|\/keys$|limit=\d+$/.test(url)),
      path,
    ).toEqual([named])
  }
  server.off('request', record)
})

test("escapes markup in the user's name in the embedded session", async () => {
  const name = `"> &amp; ${MARKUP}`
  const own = await browser.newPage()
  await own.goto(await serve(hf.dashboard({ authorize: () => ({ name }) })))
  const session = await own.locator('meta[name=holdfast-session]').getAttribute('content')
  expect([JSON.parse(session ?? '').name, await own.locator('.evil').count()]).toEqual([name, 0])
  await own.close()
})

test('stores filters in the URL, so that reload, Back and a copied link show the same rows', async () => {
  await page.goto(`${base}/jobs`)
  await page.locator('tbody tr').first().waitFor()
  const all = await rows()
  await page.getByRole('button', { name: 'dead letter' }).click()
  await page.waitForURL(/state=dlq/)
  await page.getByRole('button', { name: '+ Add filter' }).click()
  await page.getByRole('textbox', { name: 'Type' }).fill('mail.send')
  await page.keyboard.press('Enter')
  await page.waitForURL(/type=mail\.send/)
  await page.getByText('end of list').waitFor()
  const found = await rows()
  expect(found.length).toBeGreaterThan(0)
  expect(found.length).toBeLessThan(all.length)
  await page.reload()
  await page.getByText('end of list').waitFor()
  expect(await rows()).toEqual(found)
  await page.locator('tbody .row-link').first().click()
  await page.getByText('Dead-lettered with').waitFor()
  await page.goBack()
  await page.getByText('end of list').waitFor()
  expect(await rows()).toEqual(found)
  const copy = page.url()
  page = await context.newPage()
  await page.goto(copy)
  await page.getByText('end of list').waitFor()
  expect(await rows()).toEqual(found)
})

/** Returns the accessibility violations that axe finds. */
const violations = (rules: string): Promise<string[]> =>
  page.evaluate<string[]>(`axe.run(document, ${rules}).then(({ violations }) => violations
    .map(({ id, nodes }) => id + ' ' + nodes.map(({ target }) => target).join(', ')))`)

test('every job screen fits a phone and passes accessibility checks in both themes', async () => {
  await context.close()
  // The page's Content Security Policy would block the injected axe script.
  context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    bypassCSP: true,
    reducedMotion: 'reduce',
  })
  page = await context.newPage()
  await page.goto(`${base}/dead`)
  const cause = await page.locator('tbody .row-link', { hasText: 'onerror' }).getAttribute('href')
  for (const path of ['/jobs', '/dead', cause, `/jobs/${oddId}`]) {
    await page.emulateMedia({ colorScheme: 'light' })
    await page.goto(`${base}${path}`)
    await page.locator('main').getByText('onerror').first().waitFor()
    const isTooWide = await page.evaluate<boolean>('document.documentElement.scrollWidth > innerWidth')
    await page.evaluate(AXE)
    const light = await violations('{}')
    await page.emulateMedia({ colorScheme: 'dark' })
    const dark = await violations("{ runOnly: ['color-contrast'] }")
    expect({ path, isTooWide, light, dark }).toEqual({ path, isTooWide: false, light: [], dark: [] })
  }
})

test('shows steps, sends a signal, replays from a step and wakes the job', async () => {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click()
  const id = await stepped(hf, 'approval')
  await page.goto(`${base}/jobs/${id}`)
  await press(/^look up done/)
  expect(await page.content()).not.toContain('card 4242')
  await press('Show result')
  await page.getByText('card 4242').waitFor()
  await page.evaluate(AXE)
  expect(await violations('{}')).toEqual([])

  await press('Send signal…')
  await page.getByLabel('Value (JSON').fill('{"by":1234567890123456789}')
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  await page.getByText('1234567890123456789 has more digits').waitFor()
  await page.getByLabel('Value (JSON').fill('{"by":"ada"}')
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  await page.getByText('Signal sent').waitFor()
  await runOrders(hf)
  expect(await hf.result(id)).toEqual({ by: 'ada' })

  await page.reload()
  await press(/^answer received/)
  await press('Replay from here…')
  await press('Replay from step')
  await page.getByText('Copied from the original job').waitFor()
  await runOrders(hf)
  await page.reload()
  await press('Wake…')
  await press('Wake job')
  await page.getByText('The job is ready').waitFor()
  await runOrders(hf)
  const steps = await hf.steps(page.url().slice(`${base}/jobs/`.length))
  expect(steps.at(-1)).toMatchObject({ name: 'answer', outcome: 'timed_out' })
})

test("shows a step's error as text with its next try, and ends the backoff", async () => {
  const pay = defineJob('pay', { queue: 'pay', workflow: { stepRetry: retry.fixed(3, '1h') } })
  const charge = () => Promise.reject(new Error(MARKUP))
  const handlers = [handle(pay, (_, ctx) => Promise.all([ctx.step('charge', charge), ctx.sleep('nap', '1d')]))]
  const { id } = await hf.enqueue(pay, null)
  onTestFinished(async () => void (await hf.cancel(id)))
  await hf.runUntilEmpty({ handlers })
  await page.goto(`${base}/jobs/${id}`)
  expect(await page.locator('.step.is-retry_wait').innerText()).toMatch(/retrying.*1 failed; next try .*: <img /s)
  expect(
    await page
      .locator('.evil')
      .or(page.getByRole('button', { name: 'Wake…' }))
      .count(),
  ).toBe(0)
  await page.getByRole('button', { name: 'Run now' }).click()
  await page.getByText('The job is ready').waitFor()
  await hf.runUntilEmpty({ handlers })
  expect((await hf.explain(id))?.steps).toMatchObject({ retrying: [{ tries: 2 }], waits: [{ name: 'nap' }] })
})

test('states each blocker once, and gives a next step for a job whose parent is dead-lettered', async () => {
  const status = async (id: string): Promise<string> => {
    await page.goto(`${base}/jobs/${id}`)
    return page.locator('.why').innerText()
  }
  const unserved = await hf.enqueue('report', {}, { queue: 'reports' })
  expect((await status(unserved.id)).match(/no live worker/gi)).toHaveLength(1)
  const delayed = await hf.enqueue(send, { to: 'ada' }, { delay: '1h' })
  expect((await status(delayed.id)).match(/in 60 min/g)).toHaveLength(1)

  const child = await hf.enqueue(send, { to: 'ada' }, { after: oddId, onParentFailure: 'wait' })
  const text = await status(child.id)
  expect(text.split(oddId)).toHaveLength(2)
  expect(text).toMatch(/Next step\s+Fix the parent that failed, then redrive it/)
  await page.getByRole('link', { name: 'Open parent' }).click()
  await page.waitForURL(`${base}/jobs/${oddId}`)
})

/** Serves the dashboard of a new store, and allows the page to load it. */
async function openOwnStore() {
  const own = await connect('memory:', { logger: silent })
  onTestFinished(() => own.close())
  await context.close()
  context = await browser.newContext({ viewport: { width: 1280, height: 800 } })
  page = await context.newPage()
  page.on('pageerror', (error) => alarms.push(error.message))
  return { own, url: await serve(own.dashboard({ authorize: () => 'act' })) }
}

test('draws the sub-jobs of a job, and reaches a folded dead letter with the keyboard', async () => {
  const { own, url } = await openOwnStore()
  await page.goto(`${url}/jobs/${await runVideo(own, { segments: 9, broken: 7 })}`)
  const graph = page.getByRole('region', { name: 'Related jobs' })
  await graph.locator('.is-drawn .edge.is-failed').nth(3).waitFor({ state: 'attached' })
  expect(await graph.locator('[aria-current]').textContent()).toMatch(/^video this job dead letter/)
  expect(await graph.getByRole('listitem').last().textContent()).toMatch(/^Hook job of video, on the failed path/)
  await page.getByRole('button', { name: /^split 9 × encode done/ }).waitFor()
  await graph.getByRole('button', { name: /9 × encode/ }).press('Enter')
  const deadLetter = graph.getByRole('link', { name: /^#7/ })
  await deadLetter.waitFor()
  await page.evaluate(AXE)
  expect(await violations('{}')).toEqual([])
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' })
  await page.setViewportSize({ width: 390, height: 844 })
  await graph.getByRole('button', { name: 'List' }).press('Enter')
  expect(await violations("{ runOnly: ['color-contrast'] }")).toEqual([])
  expect(await page.evaluate('document.documentElement.scrollWidth > innerWidth')).toBe(false)
  await deadLetter.press('Enter')
  await graph.getByText('Caller of encode').waitFor()
})

test('strikes through only the withdrawn live output', async () => {
  const { own, url } = await openOwnStore()
  await page.goto(`${url}/jobs/${await runRedraft(own)}`)
  await page.getByRole('button', { name: 'Show live output' }).click()
  const output = page.getByRole('log', { name: 'Emitted values' })
  await output.getByText('Right').waitFor()
  expect(await output.locator('del').allTextContents()).toEqual(['Wrong'])
})

test('appends live output as text, and updates the graph when the job finishes', async () => {
  const { own, url } = await openOwnStore()
  const { id, finish } = await startTalk(own, MARKUP)
  await own.enqueue('publish', null, { after: [id] })
  await page.goto(`${url}/jobs/${id}`)
  await page.getByRole('link', { name: /^publish .* waiting/ }).waitFor()
  expect(await page.content()).not.toContain('onerror')
  await page.getByRole('button', { name: 'Show live output' }).click()
  const output = page.getByRole('log', { name: 'Emitted values' })
  await output.getByText('onerror').waitFor()
  finish({ tokens: 2 })
  await output.getByText('tokens').waitFor()
  expect(await output.textContent()).toBe(`${MARKUP}\n{"tokens":2}\n`)
  await page.getByRole('link', { name: /^publish .* ready/ }).waitFor()
  await page.evaluate(AXE)
  expect(await violations('{}')).toEqual([])
})

test('keeps all filters of a link with an unencoded question mark', async () => {
  await page.goto(`${base}/jobs?text=why?not&queue=mail`)
  await page.getByRole('button', { name: 'Remove filter text why?not' }).waitFor()
  expect(await page.getByRole('button', { name: 'Remove filter queue mail' }).count()).toBe(1)
})

test('shows what has happened to a finished job when the user returns to its page', async () => {
  const { own, url } = await openOwnStore()
  const { id } = await own.enqueue(send, { to: 'ada@example.com' })
  await own.runUntilEmpty({ handlers: [handle(send, () => Promise.reject(new Error('no')))] })
  const leaveDuring = async (change: () => Promise<unknown>): Promise<void> => {
    await page.locator('nav.side').getByRole('link', { name: 'Workers' }).click()
    await page.locator('dl.why').waitFor({ state: 'detached' })
    await change()
    await page.goBack()
  }
  await page.goto(`${url}/jobs/${id}`)
  await page.getByRole('button', { name: 'Redrive', exact: true }).waitFor()
  await page.getByRole('button', { name: 'Cancel…' }).waitFor()
  await leaveDuring(() => own.replay(id))
  await page.getByRole('link', { name: 'Open the replay' }).waitFor()
  expect(await page.getByRole('button', { name: 'Redrive', exact: true }).count()).toBe(0)
  await leaveDuring(() => own.remove(id))
  await page.getByText('Job not found').waitFor()
})
