/** Runs the files that docs/guides/recipes.md links to, with real sharp, ffmpeg and Chromium. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { connect, defineJob, type Holdfast, inThread, retry } from 'holdfast'
import sharp from 'sharp'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { launchOptions } from '../../../support/chromium.ts'
import { installExamples } from '../../../support/examples.ts'
import { silent } from '../../../support/silent.ts'
import { createPhoto, createVideo, expectTranscoded } from './samples.ts'

const GUIDE = new URL('../../../../docs/guides/recipes.md', import.meta.url)
const job = defineJob<object, Record<string, unknown>>('recipe', { retry: retry.none() })

let project: string
let hf: Holdfast
const path = (name: string): string => join(project, name)

beforeEach(async () => {
  project = mkdtempSync(join(tmpdir(), 'holdfast-recipes-'))
  installExamples(project)
  writeFileSync(path('package.json'), '{"type":"module"}')
  hf = await connect('memory:', { logger: silent })
})

afterEach(async () => {
  await hf.close()
  rmSync(project, { recursive: true })
})

/** Returns the text of the example file that the guide links to under this name. */
function recipe(name: string): string {
  const link = new RegExp(`\\]\\((\\S+/${name})\\)`).exec(readFileSync(GUIDE, 'utf8'))?.[1]
  if (link === undefined) throw new Error(`the guide has no link to ${name}`)
  return readFileSync(new URL(link, GUIDE), 'utf8')
}

function work(name: string, options: object = {}) {
  writeFileSync(path(name), recipe(name))
  const handler = inThread(job, pathToFileURL(path(name)), { isolation: 'process', needs: { cpu: 1 }, ...options })
  return hf.worker({ handlers: [handler], resources: { cpu: 1 }, killGrace: 100 })
}

const run = async (input: object) => (await hf.enqueue(job, input)).result()

/** Runs a job while a reader has its target open, and expects that the reader still gets the old file. */
async function replaceWhileRead(input: { readonly target: string }): Promise<void> {
  writeFileSync(input.target, 'the old file')
  const reader = await open(input.target)
  onTestFinished(() => reader.close())
  await run(input)
  expect(await reader.readFile('utf8')).toBe('the old file')
  expect(readdirSync(project).filter((name) => name.endsWith('.part'))).toEqual([])
}

it('sharp makes the thumbnail of the current file, after that file was replaced', async () => {
  await work('thumbnail.mjs')
  for (const format of ['jpeg', 'webp'] as const)
    for (const red of [0, 250]) {
      const input = { source: path(`photo.${format}`), target: path('thumbnail.webp') }
      writeFileSync(
        input.source,
        await createPhoto(800, 600 - red, red)
          .toFormat(format)
          .toBuffer(),
      )
      await replaceWhileRead(input)
      const { data, info } = await sharp(readFileSync(input.target)).raw().toBuffer({ resolveWithObject: true })
      expect(data[0]).toBeCloseTo(red, -1)
      expect(info.height).toBe((600 - red) * 0.4)
    }
})

it('ffmpeg replaces a video in one step, and limits the threads of its decoder, filters and encoder', async () => {
  const input = { source: path('source.mp4'), target: path('video.mp4') }
  await createVideo(input.source, { seconds: 1 })
  await work('transcode.mjs', { env: { FFREPORT: `file=${path('report')}` } })
  await replaceWhileRead(input)
  await expectTranscoded(input.target, input.source, { seconds: 1 })
  expect(readFileSync(path('report'), 'utf8')).toMatch(/-filter_threads 1 -threads 1 -i .* -threads 1 /)
})

it('the browser prints the HTML of each job, and replaces the PDF in one step', async () => {
  await work('pdf.mjs', { env: { CHROMIUM_PATH: (await launchOptions()).executablePath } })
  for (const pages of [1, 2]) {
    const input = { html: '<p style="break-before: page">Invoice</p>'.repeat(pages), target: path('invoice.pdf') }
    await replaceWhileRead(input)
    expect(readFileSync(input.target, 'latin1').match(/\/Type \/Page\b/g)).toHaveLength(pages)
  }
})
