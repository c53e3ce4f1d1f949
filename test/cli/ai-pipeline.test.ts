/** Drives examples/ai-pipeline in Chromium. The test can pause the mock model, so no assertion depends on timing. */
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { launchChromium, watchRequests } from '../support/chromium.ts'
import { type CliProcess, startNode, temporaryFolder } from '../support/cli.ts'
import { installExamples } from '../support/examples.ts'
import { freePort } from '../support/servers/free-port.ts'

const MARKUP = '<img src=x onerror=alert(1)>'
const FIRST_WORDS = 'Everyone in the harbour had '
/** Pauses the text after five tokens, and every picture but the first, while a file of that name exists. */
const PAUSABLE_MODEL = `
import { existsSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import * as model from './original-model.mjs'

async function pause(file, signal) {
  while (existsSync(file)) await setTimeout(10, undefined, { signal })
}
export async function* streamStory(topic, signal) {
  let count = 0
  for await (const token of model.streamStory(topic, signal)) {
    if (count++ === 5) await pause('pause-text', signal)
    yield token
  }
}
export async function planPicture(paragraph, signal) {
  if (!paragraph.startsWith('Everyone')) await pause('pause-pictures', signal)
  return model.planPicture(paragraph, signal)
}`

const project = temporaryFolder()
const problems: string[] = []
let browser: Browser
let page: Page
let server: CliProcess
let port: number
let base: string

async function startServer(): Promise<void> {
  server = startNode(['examples/ai-pipeline/server.mjs'], { cwd: project, env: { PORT: String(port), TOKEN_MS: '0' } })
  await server.said(base)
}

/** Returns the function that resumes the model. */
function pauseModel(part: 'text' | 'pictures'): () => void {
  const file = join(project, `pause-${part}`)
  writeFileSync(file, '')
  return () => renameSync(file, join(project, 'resumed'))
}

/** Returns the story's folder. */
async function startStory(topic: string): Promise<string> {
  await page.goto(base)
  await page.getByLabel('Write a story about').fill(topic)
  await click('Start')
  await page.waitForURL(/id=/)
  return join(project, 'ai-pipeline-data', new URL(page.url()).searchParams.get('id')?.replace('/', '-') ?? '')
}

const click = (name: string) => page.getByRole('button', { name }).click()
const waitForStatus = (hasText: string) => page.getByRole('status').filter({ hasText }).waitFor()
const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 20_000 })
const readText = () => page.locator('#text').textContent()
const readTiles = () => page.locator('#pictures li').allTextContents()

beforeAll(async () => {
  installExamples(project)
  const example = join(project, 'examples/ai-pipeline')
  renameSync(join(example, 'model.mjs'), join(example, 'original-model.mjs'))
  writeFileSync(join(example, 'model.mjs'), PAUSABLE_MODEL)
  port = await freePort()
  base = `http://127.0.0.1:${port}`
  ;[browser] = await Promise.all([launchChromium(), startServer()])
  const context = await browser.newContext()
  watchRequests(context, base, (problem) => problems.push(problem))
  page = await context.newPage()
  page.on('pageerror', (error) => problems.push(error.message))
})

afterEach(() => expect(problems.splice(0)).toEqual([]))

afterAll(async () => {
  server?.child.kill('SIGKILL')
  await browser?.close()
})

test('streams a story across a reload, illustrates each paragraph, and publishes it after approval', async () => {
  const resume = pauseModel('text')
  const folder = await startStory(MARKUP)
  await poll(readText).toBe(FIRST_WORDS)
  await page.reload()
  await poll(readText).toBe(FIRST_WORDS)
  resume()
  await click('Approve')
  await waitForStatus('Published')

  const text = readFileSync(join(folder, 'story.txt'), 'utf8')
  expect(text).toContain(MARKUP)
  await poll(readText).toBe(text)
  const readWidths = () =>
    page.locator('img').evaluateAll((images) => images.map((image) => Reflect.get(image, 'naturalWidth')))
  await poll(readWidths).toEqual(text.split('\n\n').map(() => 320))

  await page.getByRole('link', { name: 'Open in the dashboard' }).click()
  await page.getByText('create-draft').first().waitFor()
})

test('cancels the sub-jobs with the story, and the hook deletes the draft', async () => {
  const resume = pauseModel('pictures')
  const folder = await startStory('whales')
  await poll(readTiles).toEqual(['', 'Rendering', 'Rendering', 'Waiting'])
  expect(readdirSync(folder)).toEqual(['0.bmp'])
  await click('Cancel')
  await waitForStatus('The onCancelled hook deleted the draft and its 1 file.')
  await poll(readTiles).toEqual(['Deleted', 'Cancelled', 'Cancelled', 'Cancelled'])
  expect(existsSync(folder)).toBe(false)
  resume()
})

test('refuses an invalid topic, an unknown story and a request from another website', async () => {
  const post = async (path: string, headers = {}) => (await fetch(base + path, { method: 'POST', headers })).status
  expect(await post('/start?topic=+')).toBe(400)
  expect(await post(`/start?topic=${'a'.repeat(101)}`)).toBe(400)
  expect(await post('/cancel?id=unknown')).toBe(404)
  expect(await post('/cancel')).toBe(404)
  expect(await post('/start?topic=whales', { origin: 'null' })).toBe(403)
})

test('continues a story after the server is killed, and exits cleanly on SIGINT', async () => {
  const resume = pauseModel('text')
  const folder = await startStory('whales')
  await poll(readText).toBe(FIRST_WORDS)
  server.child.kill('SIGKILL')
  await server.ended
  resume()
  await startServer()
  await click('Reject')
  await waitForStatus('Not approved')
  await poll(readText).toMatch(/^Everyone in the harbour had a theory about whales\..*better question\.$/s)
  expect(existsSync(folder)).toBe(false)
  server.child.kill('SIGINT')
  expect(await server.ended).toMatchObject({ code: 0 })
})
