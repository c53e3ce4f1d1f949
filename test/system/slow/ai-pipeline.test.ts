/** Drives examples/ai-pipeline in Chromium. The test can pause the mocks, so no assertion depends on timing. */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest'
import { launchChromium, watchRequests } from '../../support/chromium.ts'
import { type CliProcess, startNode, temporaryFolder } from '../../support/cli.ts'
import { installExamples } from '../../support/examples.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { freePort } from '../../support/servers/free-port.ts'
import { RECOVERY_MS } from '../../support/wait.ts'

/** Records each call. Pauses the tool, or an answer after three tokens, while the matching file exists. */
const PAUSABLE_MOCKS = `
import { appendFileSync, existsSync, writeFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import * as mocks from './original-mocks.mjs'

export const { loadOldChat } = mocks
if (process.argv[1].endsWith('agent.mjs')) writeFileSync('worker.pid', String(process.pid))
const record = (line) => appendFileSync('calls', line + '\\n')
async function pause(name, signal) {
  while (existsSync('pause-' + name) && !signal?.aborted) await setTimeout(10)
  if (signal?.aborted) record('aborted')
}
export async function cancelOrder(order, key) {
  record('cancel ' + key)
  await pause('cancel')
  return mocks.cancelOrder(order, key)
}
export function refundOrder(order, key) {
  record('refund')
  return mocks.refundOrder(order, key)
}
async function* answer(options) {
  const name = 'after-' + options.prompt.at(-1).role
  record(name)
  let count = 0
  for await (const part of (await mocks.model.doStream(options)).stream) {
    if (count++ === 4) await pause(name, options.abortSignal)
    yield part
  }
}
export const model = { ...mocks.model, doStream: async (options) => ({ stream: ReadableStream.from(answer(options)) }) }`

const OFFER = 'I can cancel that order as soon as you approve.'
const GREETING = 'I am a mock model. Ask me to refund order 17, or to count the primes below 9000000.'
const CLOSING = 'Is there anything else that I can do for you?'
const project = temporaryFolder()
const problems: string[] = []
let browser: Browser
let page: Page
let server: CliProcess
let base: string

async function startServer(): Promise<void> {
  const env = { PORT: new URL(base).port, TOKEN_MS: '0', TOKEN_BUDGET: '100', LEASE: '2s', ADMIN_PASSWORD: 'test' }
  server = startNode(['examples/ai-pipeline/server.mjs'], { cwd: project, env })
  await server.said('The worker is ready')
}

/** Returns the function that ends the pause. */
function pause(name: 'after-user' | 'after-tool' | 'cancel'): () => void {
  const file = join(project, `pause-${name}`)
  writeFileSync(file, '')
  return () => rmSync(file)
}

async function open(chat: string): Promise<void> {
  writeFileSync(join(project, 'calls'), '')
  await Promise.all([page.waitForResponse(/api\/chat/), page.goto(`${base}/?chat=${chat}`)])
}

async function send(text: string): Promise<void> {
  await page.getByLabel('Message').fill(text)
  await button('Send').click()
}

async function replyAsOperator(chat: string, text: string): Promise<void> {
  const { ended } = startNode(['examples/ai-pipeline/reply.mjs', chat, text], { cwd: project })
  expect(await ended).toMatchObject({ code: 0 })
}

async function expectTranscript(...lines: string[]): Promise<void> {
  await poll(() => page.getByRole('log').locator('p').allTextContents()).toEqual(lines)
}

async function expectFinalTranscript(...lines: string[]): Promise<void> {
  for (const reloads of [false, true]) {
    if (reloads) await Promise.all([page.waitForResponse(/api\/chat/), page.reload()])
    await expectTranscript(...lines)
    await poll(() => button('Send').isEnabled()).toBe(true)
    await expectTranscript(...lines)
  }
}

const button = (name: string) => page.getByRole('button', { name })
/** The page stands still while a worker restarts and its lease expires. */
const poll = <T>(read: () => T | Promise<T>) => expectEventually(read, { idleMs: RECOVERY_MS })
const readCalls = () => readFileSync(join(project, 'calls'), 'utf8').trim().split('\n')
const killWorker = () => process.kill(Number(readFileSync(join(project, 'worker.pid'), 'utf8')), 'SIGKILL')

beforeAll(async () => {
  installExamples(project)
  const example = join(project, 'examples/ai-pipeline')
  renameSync(join(example, 'mocks.mjs'), join(example, 'original-mocks.mjs'))
  writeFileSync(join(example, 'mocks.mjs'), PAUSABLE_MOCKS)
  base = `http://127.0.0.1:${await freePort()}`
  ;[browser] = await Promise.all([launchChromium(), startServer()])
  const context = await browser.newContext({ httpCredentials: { username: 'admin', password: 'test' } })
  watchRequests(context, base, (problem) => problems.push(problem))
  page = await context.newPage()
  page.on('pageerror', (error) => problems.push(error.message))
})

afterEach(() => expect(problems.splice(0)).toEqual([]))

afterAll(async () => {
  server?.child.kill('SIGKILL')
  await browser?.close()
})

test('repeats no finished call when the worker is killed during an approval, a tool and a model stream', async () => {
  const [resumeTool, resumeModel] = [pause('cancel'), pause('after-tool')]
  const question = 'Cancel order 17 <img src=x onerror=alert(1)>'
  await open('crashes.one')
  await send(question)
  await button('Approve').waitFor()
  killWorker()
  await page.reload()
  await button('Approve').click()

  await poll(readCalls).toHaveLength(2)
  killWorker()
  resumeTool()
  const finished = [question, OFFER, 'cancel({"order":17}) Order 17 is cancelled.']
  await expectTranscript(...finished, 'Order 17 is ')
  killWorker()
  resumeModel()

  await expectFinalTranscript(...finished, `Order 17 is cancelled. ${CLOSING}`)
  const cancel = readCalls()[1]
  expect(cancel).toMatch(/^cancel [\w-]{43}$/)
  expect(readCalls()).toEqual(['after-user', cancel, cancel, 'after-tool', 'after-tool'])
})

test("imports an old chat, shows an operator's reply, and finishes a refund that the dashboard approves", async () => {
  const old = ['Order 17 arrived broken.', 'I am sorry. A colleague will reply here.']
  await open('acme.old')
  await expectTranscript(...old)
  await replyAsOperator('acme.old', 'You can have a refund.')
  await expectTranscript(...old, 'You can have a refund.')
  await send('Refund order 17')
  const asked = [...old, 'You can have a refund.', 'Refund order 17', 'I have asked our staff to approve the refund.']
  await expectFinalTranscript(...asked, 'refund({"order":17}) Waiting for our staff…')
  await send('Hello')
  await expectTranscript(...asked, 'refund({"order":17}) Waiting for our staff…', 'Hello', GREETING)

  const [dashboard] = await Promise.all([page.context().waitForEvent('page'), page.getByText('Dashboard').click()])
  onTestFinished(() => dashboard.close())
  await dashboard.getByText('Approval request for refund').click()
  await dashboard.getByRole('button', { name: 'Approve…' }).click()
  expect(await dashboard.getByRole('dialog').innerText()).toMatch(/calls refund.*acme\.old.*Arguments.*order: 17/s)
  expect(readCalls()).not.toContain('refund')
  await dashboard.getByRole('button', { name: 'Approve call' }).click()

  const result = 'Order 17 is refunded.'
  await expectFinalTranscript(...asked, `refund({"order":17}) ${result}`, 'Hello', GREETING, `${result} ${CLOSING}`)
  expect(readCalls()).toEqual(['after-user', 'after-user', 'refund', 'after-tool'])
})

test('scrolls to new answers, unless the user has scrolled up', async () => {
  const topOf = async (text: string) => (await page.getByText(text).last().boundingBox())?.y ?? Number.NaN
  const isInView = (top: number) => top > 0 && top < Number(page.viewportSize()?.height)
  const resume = pause('after-user')
  await open('scrolls.one')
  await send('A long question. '.repeat(300))
  expect(await topOf('I am a')).toSatisfy(isInView)
  await page.locator('.scroller').evaluate((element) => element.scrollBy(0, -400))
  const position = await topOf('A long question')
  resume()
  await replyAsOperator('scrolls.one', 'A reply')
  expect(await topOf('A reply')).not.toSatisfy(isInView)
  expect(await topOf('A long question')).toBe(position)
  await send('Cancel order 1')
  expect(await topOf('Deny')).toSatisfy(isInView)
})

test('continues after a reload, and Stop aborts the model call but stores and charges the turn', async () => {
  const resume = pause('after-user')
  await open('stops.one')
  await send('Hello')
  await expectTranscript('Hello', 'I am a ')
  await page.reload()
  await expectTranscript('Hello', 'I am a ')
  expect(readCalls()).toEqual(['after-user'])
  await button('Stop').click()
  await expectFinalTranscript('Hello', 'I am a ')
  await poll(readCalls).toEqual(['after-user', 'aborted'])
  resume()
  await page.getByText(/^[1-9]\d tokens left/).waitFor()
  await send('Count the primes below 10')
  const result = 'There are 4 primes below 10.'
  await expectFinalTranscript(
    ...['Hello', 'I am a ', 'Count the primes below 10', 'Let me count them for you.'],
    ...[`countPrimes({"below":10}) ${result}`, `${result} ${CLOSING}`],
  )
})

test("denies a tool, runs another in a thread, and then refuses the tenant's other chats", async () => {
  await open('spends.one')
  await send('Cancel order 5')
  await button('Deny').click()
  await page.getByText('nothing has changed').waitFor()
  await send('Count the primes below 1000')
  const result = 'There are 168 primes below 1000.'
  await expectFinalTranscript(
    ...['Cancel order 5', OFFER, 'cancel({"order":5}) The tool call was denied.'],
    ...['That did not go through, so nothing has changed.', 'Count the primes below 1000'],
    ...['Let me count them for you.', `countPrimes({"below":1000}) ${result}`, `${result} ${CLOSING}`],
  )
  await open('spends.two')
  await page.getByText(/^0 tokens left/).waitFor()
  await send('Hello')
  await page.getByRole('alert').getByText('budget for today is used up').waitFor()
})

test('answers a photo with a generated image, and shows both after a reload', async () => {
  await open('photos.one')
  const buffer = await page.screenshot({ clip: { x: 0, y: 0, width: 640, height: 200 } })
  await page.getByLabel('Photo').setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer })
  await send('Frame it')
  await expectFinalTranscript('Frame it', 'Here is your photo in a frame.')
  const widths = () => page.getByRole('img').evaluateAll((images) => images.map((image) => Object(image).naturalWidth))
  await poll(widths).toEqual([640, 240])
})

test('resends a question whose request or response is lost, and answers it once', async () => {
  await open('resends.one')
  let posts = 0
  await page.route(/api\/chat\?id=resends/, async (route) => {
    if (route.request().method() !== 'POST' || ++posts > 2) return route.fallback()
    if (posts === 2) await route.fetch()
    await route.abort()
  })
  await send('Hello')
  await expectFinalTranscript('Hello', GREETING)
  expect([posts, readCalls()]).toEqual([3, ['after-user']])
})

test('refuses an invalid message, an unknown chat and a request from another website', async () => {
  const post = async (chat: string, init = {}) =>
    (
      await fetch(`${base}/api/chat?id=${chat}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        ...init,
      })
    ).status
  expect(await post('a.b', { body: '{' })).toBe(400)
  expect(await post('a.b', { body: '{"message":{"id":"other","role":"assistant","parts":[]}}' })).toBe(400)
  expect(await post('unknown')).toBe(403)
  expect(await post('a.b', { headers: { origin: 'null' } })).toBe(403)
})

test('exits cleanly on SIGINT, and the open page continues after the restart', async () => {
  const resume = pause('after-user')
  await open('restarts.one')
  await send('Hello')
  await expectTranscript('Hello', 'I am a ')
  server.child.kill('SIGINT')
  expect(await server.ended).toMatchObject({ code: 0 })
  resume()
  await startServer()
  await expectFinalTranscript('Hello', GREETING)
})
