/** Runs the files that docs/guides/recipes.md links to, with real sharp, ffmpeg, Chromium and Python. */
import { execFile } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { connect, defineJob, type Holdfast, inThread, retry } from 'holdfast'
import sharp from 'sharp'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { listProcesses } from '#dist/src/core/programs/process-table.js'
import { launchOptions } from '../../../support/chromium.ts'
import { nextEvent, rejection } from '../../../support/event.ts'
import { installExamples } from '../../../support/examples.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { service } from '../../../support/servers/services.ts'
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

async function failureOf(input: object) {
  const failed = await hf.enqueue(job, input)
  await rejection(failed.result())
  return (await hf.get(failed.id))?.lastFailure
}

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

describe('Python', () => {
  const data = Buffer.from([7])
  const STAGE = 'send(progress={"stage": "measuring"})\n'

  beforeEach(async () => {
    await service('python')
    // Each job can make the model misbehave.
    writeFileSync(path('model.py'), recipe('model.py').replace(STAGE, `${STAGE}    exec(options.get("code", ""))\n`))
  })

  it('the example has the files of the guide, and prints progress, the device and a traceback', async () => {
    const folder = path('examples/python-model')
    for (const name of ['model.py', 'predict.mjs']) expect(readFileSync(join(folder, name), 'utf8')).toBe(recipe(name))
    const env = { PATH: process.env.PATH }
    const { stdout } = await promisify(execFile)(process.execPath, [join(folder, 'app.mjs')], { env })
    expect(stdout).toMatch(
      /measuring.*88\.3, device: '0', pid: (\d+).*in predict.*ZeroDivisionError.*150, .* pid: \1 /s,
    )
  })

  it('keeps one process through large inputs, invalid inputs, invalid outputs and prints', async () => {
    await work('predict.mjs')
    const everyByte = Uint8Array.from({ length: 800 * 1024 }, (_, index) => index)
    const first = await run({ data: everyByte, options: { digits: 1, note: 'é\n漢', code: 'print()' } })
    expect(first).toMatchObject({ brightness: 127.5 })
    expect(await failureOf({ data: 'é' })).toMatchObject({ code: 'ERR_INVALID_ARG_TYPE' })
    expect((await failureOf({ data, options: { code: 'send(output=float("nan"))' } }))?.message).toMatch(/^ValueError/)
    expect(await run({ data, options: { code: 'send(progress="x" * 2000000)' } })).toEqual({ ...first, brightness: 7 })
  })

  it('fails only the running job if Python dies', async () => {
    await work('predict.mjs')
    const [failure, next] = await Promise.all([failureOf({ data, options: { code: 'os._exit(3)' } }), run({ data })])
    expect([failure?.code, next?.brightness]).toEqual(['PANIC', 7])
  })

  it('ends Python after a CUDA error, unless the GPU is only out of memory', async () => {
    await work('predict.mjs')
    const raise = (message: string) => failureOf({ data, options: { code: `raise RuntimeError("${message}")` } })
    const first = await run({ data })
    await raise('CUDA out of memory')
    expect(await run({ data })).toEqual(first)
    const [failure, next] = await Promise.all([raise('CUDA error: device-side assert'), run({ data })])
    expect(failure).toMatchObject({ code: 'PANIC', message: expect.stringContaining('device-side assert') })
    expect(next?.pid).not.toBe(first?.pid)
    await expectEventually(() => listProcesses().some(({ pid }) => pid === first?.pid)).toBe(false)
  })

  it('kills a Python that hangs in a cancelled job', async () => {
    const worker = await work('predict.mjs')
    const first = await run({ data })
    const started = nextEvent(worker, 'progress')
    const { id } = await hf.enqueue(job, { data, options: { code: 'import signal; signal.pause()' } })
    await started
    await hf.cancel(id)
    expect(await run({ data: Buffer.from([9]) })).toMatchObject({ brightness: 9 })
    await expectEventually(() => listProcesses().some(({ pid }) => pid === first?.pid)).toBe(false)
  })

  it('rejects the worker if the model cannot be loaded, or Python is missing', async () => {
    writeFileSync(path('model.py'), recipe('model.py').replace('return {"device"', 'import absent_model  #'))
    expect((await rejection(work('predict.mjs'))).message).toContain("No module named 'absent_model'")
    expect((await rejection(work('predict.mjs', { env: { PYTHON: path('absent') } }))).message).toContain('ENOENT')
  })
})
