/** The dashboard's screens of jobs in a real browser, against real jobs. */
import { readFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import { createRequire } from 'node:module'
import type { AddressInfo } from 'node:net'
import { connect, defineJob, type Holdfast, handle, retry } from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import type { Browser, BrowserContext, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { launchChromium, watchRequests } from '../support/chromium.ts'
import { serve } from '../support/dashboard.ts'
import { silent } from '../support/silent.ts'
import { runOrders, stepped } from '../support/stepped.ts'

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
  server = createServer(toNodeHandler(hf.dashboard()))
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
/** Dialogs that a script opened, and what the page's own rules refused. */
let alarms: string[]

beforeEach(async () => {
  context = await browser.newContext({ viewport: { width: 1280, height: 800 } })
  context.setDefaultTimeout(10_000)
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

test('by keyboard alone a dead letter is found, understood and replayed', async () => {
  isDown = false
  await page.goto(base)
  await page.locator('nav.side').waitFor()
  for (const key of ['g', 'd']) await page.keyboard.press(key)
  await page.getByRole('heading', { name: 'Dead letters' }).waitFor()
  await page.getByText('cannot reach').first().waitFor()
  const wanted = page.locator('.row-link:focus-visible', { hasText: 'cannot reach' })
  while ((await wanted.count()) === 0) await page.keyboard.press('j')
  expect(await page.evaluate<string>('getComputedStyle(document.activeElement).outlineStyle')).not.toBe('none')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: 'Its jobs' }).waitFor()
  await page.getByRole('link', { name: 'mail.send' }).first().waitFor()
  await page.keyboard.press('j')
  await page.keyboard.press('Enter')
  await page.getByText('Dead-lettered with').waitFor()
  const source = new URL(page.url()).pathname
  await page.keyboard.press('r')
  await page.waitForURL((url) => url.pathname !== source)
  await page.locator('h1 .state.is-completed').waitFor()
  const replay = await hf.get(new URL(page.url()).pathname.replace('/jobs/', ''))
  expect(replay).toMatchObject({ state: 'completed', replayOf: source.replace('/jobs/', '') })
})

test('markup that users wrote is text on every screen', async () => {
  const shown = async (): Promise<void> => {
    expect(await page.locator('.evil').count()).toBe(0)
    expect(await page.locator('main').innerText()).toContain(MARKUP)
  }
  for (const place of ['/jobs', `/jobs?lane=${encodeURIComponent(MARKUP)}`, '/dead']) {
    await page.goto(`${base}${place}`)
    await page.locator('main').getByText('onerror').first().waitFor()
    await shown()
  }
  await page.goto(`${base}/jobs/${oddId}`)
  for (const tab of ['Failure', 'Log', 'Input', 'Everything']) {
    await page.getByRole('tab', { name: tab }).click()
    if (tab === 'Input') await page.getByRole('button', { name: 'Show input' }).click()
    await page.getByRole('tabpanel').getByText('onerror').first().waitFor()
    await shown()
  }
})

test('the document asks for the data of its screen, and the script takes that answer', async () => {
  const plain = ['/', '/?hours=6', '/lanes', '/lanes/mail', '/workers', '/schedules', '/topics', '/streams']
  const ofJobs = ['/jobs?x=1&type=mail.send&state=dlq,completed', `/jobs/${oddId}`, `/operations/${oddId}`]
  // Nothing is asked a second time while the clock stands.
  await page.clock.pauseAt(Date.now() + 60_000)
  const asked: string[] = []
  const note = ({ url = '' }): void => {
    if (url.startsWith('/api/')) asked.push(url.slice(1))
  }
  server.on('request', note)
  for (const place of [...plain, ...ofJobs, `/dead?type=${encodeURIComponent(MARKUP)}`, '/dead/none']) {
    await page.goto(`${base}${place}`)
    await page.locator('main :is(.figure, tbody tr, .why, .empty, .trouble)').first().waitFor()
    const named = await page.locator('link[as=fetch]').getAttribute('href')
    // But for what a screen asks once it has that answer.
    expect(
      asked.splice(0).filter((path) => !/\/logs|limit=\d+$/.test(path)),
      place,
    ).toEqual([named])
  }
  server.off('request', note)
})

test('markup in the name of the viewer stays within the session of the document', async () => {
  const name = `"> &amp; ${MARKUP}`
  const own = await browser.newPage()
  await own.goto(await serve(hf.dashboard({ authorize: () => ({ name }) })))
  const session = await own.locator('meta[name=holdfast-session]').getAttribute('content')
  expect([JSON.parse(session ?? '').name, await own.locator('.evil').count()]).toEqual([name, 0])
  await own.close()
})

test('the address is the view: reload, Back and a copy of it show the same rows', async () => {
  await page.goto(`${base}/jobs`)
  await page.locator('tbody tr').first().waitFor()
  const all = await rows()
  await page.getByRole('button', { name: 'dead letter' }).click()
  await page.waitForURL(/state=dlq/)
  await page.getByRole('button', { name: '+ filter' }).click()
  await page.getByRole('textbox', { name: 'Type' }).fill('mail.send')
  await page.keyboard.press('Enter')
  await page.waitForURL(/type=mail\.send/)
  await page.getByText('there are no more').waitFor()
  const found = await rows()
  expect(found.length).toBeGreaterThan(0)
  expect(found.length).toBeLessThan(all.length)
  await page.reload()
  await page.getByText('there are no more').waitFor()
  expect(await rows()).toEqual(found)
  await page.locator('tbody .row-link').first().click()
  await page.getByText('Dead-lettered with').waitFor()
  await page.goBack()
  await page.getByText('there are no more').waitFor()
  expect(await rows()).toEqual(found)
  const copy = page.url()
  page = await context.newPage()
  await page.goto(copy)
  await page.getByText('there are no more').waitFor()
  expect(await rows()).toEqual(found)
})

/** What makes a page hard to use for some, as far as a machine can tell. */
const hardships = (rules: string): Promise<string[]> =>
  page.evaluate<string[]>(`axe.run(document, ${rules}).then(({ violations }) => violations
    .map(({ id, nodes }) => id + ' ' + nodes.map(({ target }) => target).join(', ')))`)

test('each screen fits a telephone and can be used by everybody, light and dark', { timeout: 90_000 }, async () => {
  await context.close()
  // Axe is a script of ours that the page itself would refuse.
  context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    bypassCSP: true,
    reducedMotion: 'reduce',
  })
  page = await context.newPage()
  await page.goto(`${base}/dead`)
  const cause = await page.locator('tbody .row-link', { hasText: 'onerror' }).getAttribute('href')
  for (const place of ['/jobs', '/dead', cause, `/jobs/${oddId}`]) {
    await page.emulateMedia({ colorScheme: 'light' })
    await page.goto(`${base}${place}`)
    await page.locator('main').getByText('onerror').first().waitFor()
    const isTooWide = await page.evaluate<boolean>('document.documentElement.scrollWidth > innerWidth')
    await page.evaluate(AXE)
    const light = await hardships('{}')
    await page.emulateMedia({ colorScheme: 'dark' })
    const dark = await hardships("{ runOnly: ['color-contrast'] }")
    expect({ place, isTooWide, light, dark }).toEqual({ place, isTooWide: false, light: [], dark: [] })
  }
})

test('steps are seen, a signal is sent, and the job is replayed from a step and woken', async () => {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click()
  const id = await stepped(hf, 'approval')
  await page.goto(`${base}/jobs/${id}`)
  await press(/^look up done/)
  expect(await page.content()).not.toContain('card 4242')
  await press('Show its value')
  await page.getByText('card 4242').waitFor()
  await page.evaluate(AXE)
  expect(await hardships('{}')).toEqual([])

  await press('Send signal…')
  await page.getByLabel('Value, as JSON').fill('{"by":"ada"}')
  await press('Send it')
  await page.getByText('Delivered').waitFor()
  await runOrders(hf)
  expect(await hf.result(id)).toEqual({ by: 'ada' })

  await page.reload()
  await press(/^answer received/)
  await press('Replay from here…')
  await press('Replay from there')
  await page.getByText('Taken over from').waitFor()
  await runOrders(hf)
  await page.reload()
  await press('Wake…')
  await press('Wake it')
  await page.getByText('It is ready').waitFor()
  await runOrders(hf)
  const steps = await hf.steps(page.url().slice(`${base}/jobs/`.length))
  expect(steps.at(-1)).toMatchObject({ name: 'answer', outcome: 'timed_out' })
})
