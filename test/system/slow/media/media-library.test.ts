/** Drives examples/media-library in Chromium, with real sharp and ffmpeg. */
import { randomUUID } from 'node:crypto'
import { existsSync, linkSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { connect } from 'holdfast'
import type { Browser, Page } from 'playwright-core'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../../../support/accessibility.ts'
import { launchChromium, watchRequests } from '../../../support/chromium.ts'
import { startNode, temporaryFolder } from '../../../support/cli.ts'
import { retryUntil } from '../../../support/event.ts'
import { installExamples } from '../../../support/examples.ts'
import { ffmpeg } from '../../../support/ffmpeg.ts'
import { silent } from '../../../support/silent.ts'
import { type Item, prepareLibrary, SERVER } from './library-server.ts'
import { createPhoto, createVideo, expectTranscoded } from './samples.ts'

const project = temporaryFolder()
const samples = temporaryFolder()
const bareProject = temporaryFolder()
const sample = (name: string): string => join(samples, name)
let browser: Browser

beforeAll(async () => {
  installExamples(project)
  browser = await launchChromium()
})
afterAll(() => browser?.close())

async function openPage(base: string): Promise<Page> {
  const page = await browser.newPage({ httpCredentials: { username: 'admin', password: 'test' } })
  const problems: string[] = []
  page.setDefaultTimeout(180_000)
  watchRequests(page.context(), base, (problem) => problems.push(problem))
  page.on('pageerror', ({ message }) => problems.push(message))
  onTestFinished(async () => {
    await page.close()
    expect(problems).toEqual([])
  })
  await page.goto(base)
  return page
}

const upload = (page: Page, names: readonly string[]) => page.locator('input').setInputFiles(names.map(sample))
const see = (page: Page, text: string) => page.getByText(text, { exact: true }).waitFor()
const cardOf = (page: Page, name: string) => page.locator('li', { has: page.getByText(name, { exact: true }) })
const listFiles = (folder: string) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()

function idOf(items: readonly Item[], name: string): string {
  const [item, ...duplicates] = items.filter((other) => other.name === name)
  if (item === undefined || duplicates.length > 0) throw new Error(`Expected exactly one item named ${name}`)
  return item.id
}

test('finishes 200 photos and 3 videos through a SIGKILL and a SIGTERM', async () => {
  const videos = {
    'first.mp4': { seconds: 3.6 },
    'second.mov': { seconds: 5 },
    'silent.mkv': { seconds: 2, size: '640x360', hasAudio: false },
  }
  for (const [name, video] of Object.entries(videos)) await createVideo(sample(name), video)
  const photos = Array.from({ length: 200 }, (_, index) => `photo-${index}.jpg`)
  const redOf = (index: number): number => (index % 8) * 32
  // A large progressive JPEG takes longer to decode than to upload, so a backlog forms.
  for (const [index, name] of photos.entries())
    if (index < 8) await createPhoto(4_000, 3_000, redOf(index)).jpeg({ progressive: true }).toFile(sample(name))
    else linkSync(sample(`photo-${index % 8}.jpg`), sample(name))

  const library = await prepareLibrary(project)
  await library.start({ CPU_BUDGET: '3', SLOW_COMMAND: '-ss 2 ' })
  const hf = await connect(`sqlite:${join(library.data, 'jobs.db')}`, { logger: silent })
  onTestFinished(() => hf.close())
  const page = await openPage(library.base)
  const countPhotos = async (state: 'queued' | 'running') =>
    (await hf.list({ type: 'photo.thumbnail', state, limit: 500 })).jobs.length

  /** Stops the server while ffmpeg is in the slow segment of `video`, one photo is running and others are queued. */
  async function interrupt(signal: 'SIGKILL' | 'SIGTERM', video: string, segment: number, batch: string[]) {
    await upload(page, [video])
    await cardOf(page, video).getByText(`Segment ${segment} of`).waitFor()
    const id = idOf(await library.items(), video)
    await retryUntil(() => library.segmentsOf(id).includes(segment - 1), 'the slow ffmpeg')
    await upload(page, batch)
    await retryUntil(
      async () => ((await countPhotos('queued')) >= 10 && (await countPhotos('running')) > 0 ? true : undefined),
      'a backlog of photos',
    )
    // The video holds two of the three CPUs.
    expect(await countPhotos('running')).toBeLessThanOrEqual(1)
    expect(listFiles(library.temporary).filter((path) => path.endsWith('output.mp4'))).toHaveLength(1)
    const run = await library.stop(signal)
    expect(await countPhotos('queued')).toBeGreaterThan(0)
    await see(page, 'The server is unavailable. Reconnecting…')
    return run
  }

  await interrupt('SIGKILL', 'first.mp4', 3, photos.slice(0, 100))
  const killed = (await hf.list({ state: 'running' })).jobs.map(({ id }) => id)
  await library.start({ CPU_BUDGET: '3', SLOW_COMMAND: '-ss 4 ' })
  await see(page, '101 of 101 ready')
  expect(await interrupt('SIGTERM', 'second.mov', 5, photos.slice(100))).toMatchObject({ code: 0 })
  expect((await hf.list({ state: ['running', 'retry_wait'] })).jobs).toEqual([])
  await upload(page, ['silent.mkv'])
  await library.start({ CPU_BUDGET: '2' })
  await see(page, '203 of 203 ready')
  expect([await page.locator('li img').count(), await page.locator('li video').count()]).toEqual([200, 3])
  const items = await library.items()
  expect(await library.stop('SIGTERM')).toMatchObject({ code: 0, stderr: '' })

  for (const [index, name] of photos.entries()) {
    const thumbnail = sharp(library.pathOf(idOf(items, name), 'thumbnail.webp'))
    const { data, info } = await thumbnail.raw().toBuffer({ resolveWithObject: true })
    expect([info.width, info.height, Math.round(Number(data[0]) / 32) * 32], name).toEqual([480, 360, redOf(index)])
  }
  for (const [name, video] of Object.entries(videos))
    await expectTranscoded(library.pathOf(idOf(items, name), 'video.mp4'), sample(name), video)
  // Only the interrupted segments ran twice.
  expect(Object.keys(videos).map((name) => library.segmentsOf(idOf(items, name)))).toEqual([
    [0, 1, 2, 2, 3],
    [0, 1, 2, 3, 4, 4],
    [0, 1],
  ])
  // Only SIGKILL used an attempt.
  for (const { jobId, name } of items) {
    const outcomes = (await hf.attempts(jobId)).map(({ outcome }) => outcome).filter((other) => other !== 'released')
    expect(outcomes, name).toEqual(killed.some((id) => id === jobId) ? ['crashed', 'succeeded'] : ['succeeded'])
  }
  expect((await hf.list({ state: 'dlq' })).jobs).toEqual([])
  expect(listFiles(library.temporary)).toEqual([])
  expect(listFiles(join(library.data, 'incoming'))).toEqual([])
  expect(new Set(items.map(({ id }) => listFiles(library.pathOf(id)).join()))).toEqual(
    new Set(['item.json,original,thumbnail.webp', 'item.json,original,video.mp4']),
  )
}, 400_000)

test('handles unusual files on one core, and explains each failure', async () => {
  const markup = '<img src=x onerror=alert(1)> Füße 写真 🎉 &%20#.jpg'
  await createPhoto(900, 600).withMetadata({ orientation: 6 }).jpeg().toFile(sample(markup))
  await createPhoto(30, 20).png().toFile(sample('photo-named.mp4'))
  const videos = {
    'odd-size.webm': { seconds: 2.2, size: '321x181', hasAudio: false, args: ['-c:v', 'libvpx'] },
    'video-named.jpg': { seconds: 2, args: ['-f', 'mp4', '-movflags', '+faststart'] },
    'variable-rate.mp4': {
      seconds: 4,
      args: ['-vf', "select='not(between(n,20,60))'", '-fps_mode', 'vfr', '-bf', '0'],
    },
  }
  for (const [name, video] of Object.entries(videos)) await createVideo(sample(name), video)
  await ffmpeg('-i', sample('variable-rate.mp4'), '-vn', '-c', 'copy', sample('audio.m4a'))
  const truncated = (name: string): Buffer => readFileSync(sample(name)).subarray(0, -700)
  const damagedVideo = 'This video is damaged, incomplete or has no picture.'
  const failures = [
    ['truncated.jpg', truncated(markup), 'This photo is damaged, too large or in an unsupported format.'],
    ['truncated.mp4', truncated('video-named.jpg'), damagedVideo],
    ['truncated.webm', truncated('odd-size.webm'), damagedVideo],
    ['no-index.mp4', truncated('variable-rate.mp4').subarray(0, 2_000), damagedVideo],
    ['no-picture.mp4', readFileSync(sample('audio.m4a')), damagedVideo],
    ['empty.jpg', '', 'This file is empty.'],
    ['text.mp4', 'Remember the milk.', 'This file is not a supported photo or video.'],
    ['large.jpg', Buffer.alloc(2 ** 20 + 1), 'This file is larger than 1 MiB.'],
  ] as const
  for (const [name, content] of failures) writeFileSync(sample(name), content)

  const library = await prepareLibrary(project)
  await library.start({ CPU_BUDGET: '1', MAX_UPLOAD_MB: '1' })
  const page = await openPage(library.base)
  await upload(page, [...failures.map(([name]) => name), ...Object.keys(videos), markup, 'photo-named.mp4'])
  await page.waitForFunction(`document.querySelector('#total').value === 1`)
  for (const [name, , error] of failures)
    expect(await cardOf(page, name).locator('p').allTextContents(), name).toEqual([error])
  expect(await page.getByRole('status').textContent()).toBe('5 of 13 ready, 8 failed')

  const sizeOf = (name: string) =>
    cardOf(page, name)
      .locator('img')
      .evaluate((image: HTMLImageElement) => image.decode().then(() => [image.naturalWidth, image.naturalHeight]))
  await cardOf(page, markup).scrollIntoViewIfNeeded()
  expect(await sizeOf(markup)).toEqual([320, 480])
  expect(await sizeOf('photo-named.mp4')).toEqual([30, 20])
  const items = await library.items()
  for (const [name, video] of Object.entries(videos)) {
    const output = library.pathOf(idOf(items, name), 'video.mp4')
    await expectTranscoded(output, sample(name), { ...video, size: '320x180' })
  }
  // Seeking needs range requests.
  const playedFrom = await cardOf(page, 'odd-size.webm')
    .locator('video')
    .evaluate(async (video: HTMLVideoElement) => {
      Object.assign(video, { muted: true, currentTime: 2 })
      await Promise.all([video.play(), new Promise((resolve) => video.addEventListener('ended', resolve))])
      return video.played.start(0)
    })
  expect(playedFrom).toBeCloseTo(2)
  await expectAccessible(page)
  await cardOf(page, 'odd-size.webm').getByRole('link').click()
  await page.getByText('segment 3').first().waitFor()
})

test('enqueues an upload that was stored just before a crash, and accepts it only once', async () => {
  const library = await prepareLibrary(project)
  await library.start()
  const id = randomUUID()
  const body = await createPhoto(30, 20).png().toBuffer()
  const put = (headers = {}) => fetch(`${library.base}/items/${id}?name=a.png`, { method: 'PUT', body, headers })
  expect((await put({ origin: 'http://localhost' })).status).toBe(403)

  // The write lock blocks the enqueue.
  const database = new Database(join(library.data, 'jobs.db')).exec('BEGIN IMMEDIATE')
  const lost = expect(put()).rejects.toThrow()
  await retryUntil(() => existsSync(library.pathOf(id)), 'the stored upload')
  await library.stop('SIGKILL')
  await lost
  database.close()

  await library.start()
  await retryUntil(async () => (await library.items()).find(({ state }) => state === 'completed'), 'the thumbnail')
  const items = await library.items()
  expect((await put()).status).toBe(202)
  expect(await library.items()).toEqual(items)
})

test('says how to install sharp and ffmpeg', async () => {
  installExamples(bareProject)
  rmSync(join(bareProject, 'node_modules/sharp'))
  const { code, stderr } = await startNode([SERVER], { cwd: bareProject, env: { PATH: bareProject } }).ended
  expect(code).toBe(1)
  expect(stderr).toMatch(/npm install sharp.*apt-get install ffmpeg/s)
  expect(existsSync(join(bareProject, 'media-library-data'))).toBe(false)
})
