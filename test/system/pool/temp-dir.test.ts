/** Tests that the folder of `ctx.tempDir()` is removed however its attempt or its worker ends, and never earlier. */
import { spawn } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { connect, defineJob, type Holdfast, handle, handleBatch, inThread, type JobContext, retry } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { Child } from '../../support/child.ts'
import { codeOf, eventually, nextEvent, rejection } from '../../support/event.ts'
import { requireLinux, requirePosix } from '../../support/platform.ts'
import { silent } from '../../support/silent.ts'
import { handlerUrl } from '../../support/thread-pool.ts'

const module = handlerUrl('temp-dir.mjs')
const fill: (input: unknown, ctx: unknown) => Promise<void> = (await import(module.href)).default
const job = defineJob<unknown>('fill', { retry: retry.none() })
const NOBODY = 65_534

let base: string
let tmp: string
let hf: Holdfast

beforeEach(async () => {
  base = fs.mkdtempSync(join(tmpdir(), 'temp-dir-test-'))
  // Longer than the path of a Unix socket may be.
  tmp = join(base, 'long'.repeat(30))
  fs.mkdirSync(tmp)
  fs.chmodSync(base, 0o755)
  fs.chmodSync(tmp, 0o1777)
  vi.stubEnv(process.platform === 'win32' ? 'TEMP' : 'TMPDIR', tmp)
  hf = await connect('memory:', { logger: silent })
})

afterEach(async () => {
  await hf.close({ deadline: 0 })
  vi.unstubAllEnvs()
  fs.rmSync(base, { recursive: true })
})

const untilRemoved = (path: string) => eventually(() => !fs.existsSync(path), `${path} is removed`)
const startAndStopWorker = async () => (await hf.worker({ handlers: [handle(job, fill)] })).stop()

describe.each(['inline', 'thread', 'process'] as const)('ctx.tempDir() in a handler that runs %s', (place) => {
  it.each(['single', 'batch'])('is private, and is removed however a %s attempt ends', async (kind) => {
    requirePosix('file modes')
    const batch = kind === 'batch' ? { size: 1 } : undefined
    const inline = batch === undefined ? handle(job, fill) : handleBatch(job, fill, batch)
    const handler = place === 'inline' ? inline : inThread(job, module, { isolation: place, ...(batch && { batch }) })
    const worker = await hf.worker({ handlers: [handler], concurrency: 1, killGrace: 10 })
    fs.writeFileSync(join(base, 'kept'), '')
    const start = async (end: string) => {
      const reported = nextEvent(worker, 'progress')
      const { id } = await hf.enqueue(job, { end, linkTo: base })
      const progress = (await reported).progress as { dir: string }
      expect(progress).toEqual({ dir: expect.stringContaining(tmp), isSame: true, mode: 0o700 })
      return { id, dir: progress.dir }
    }
    for (const end of ['return', 'throw', ...(batch ? [] : ['sleep']), ...(place === 'inline' ? [] : ['exit'])])
      await untilRemoved((await start(end)).dir)
    const cancelled = await start('hang')
    expect(fs.existsSync(cancelled.dir)).toBe(true)
    await hf.cancel(cancelled.id)
    await untilRemoved(cancelled.dir)
    await start('hang')
    await worker.stop({ deadline: 0 })
    expect(fs.readdirSync(tmp)).toEqual([])
    expect(fs.existsSync(join(base, 'kept'))).toBe(true)
  })
})

describe('ctx.tempDir()', () => {
  const run = async (handler: (ctx: JobContext) => unknown) => {
    await hf.worker({ handlers: [handle(job, (_, ctx) => handler(ctx))] })
    return async () => (await hf.enqueue(job, null)).result()
  }

  it('rejects after the attempt has ended, and removes a folder that was not awaited', async () => {
    const contexts: JobContext[] = []
    await (
      await run((ctx) => {
        contexts.push(ctx)
        void ctx.tempDir()
      })
    )()
    expect(await codeOf(async () => contexts[0]?.tempDir())).toBe('LEASE_LOST')
    await hf.close()
    expect(fs.readdirSync(tmp)).toEqual([])
  })

  it('removes a folder in which a program is still writing', async () => {
    requirePosix('the removal of a folder that is in use')
    const script = `let i = 0; setInterval(() => require('fs').writeFileSync(String(i++), ''), 2)`
    const next = await run(async (ctx) => {
      const cwd = await ctx.tempDir()
      const program = spawn(process.execPath, ['-e', script], { cwd })
      onTestFinished(() => void program.kill())
      await eventually(() => fs.existsSync(join(cwd, '20')), 'the program writes')
    })
    await next()
    await hf.close()
    expect(fs.readdirSync(tmp)).toEqual([])
  })

  it('works after a cleaner has removed the folders, and names TMPDIR if it cannot', async () => {
    const next = await run((ctx) => ctx.tempDir().then(fs.existsSync))
    expect(await next()).toBe(true)
    // A recursive listing would enter the attempt's folder while the worker removes it.
    const entries = () => fs.readdirSync(tmp).flatMap((root) => [root, ...fs.readdirSync(join(tmp, root))])
    await eventually(() => entries().length <= 2, 'the attempt is cleaned up')
    fs.rmSync(tmp, { recursive: true })
    fs.writeFileSync(tmp, '')
    expect((await rejection(next())).message).toContain('Set TMPDIR')
    fs.rmSync(tmp)
    expect(await next()).toBe(true)
  })

  it('works in a rehearsal', async () => {
    const handler = handle(job, async (_, ctx) => {
      await ctx.sleep('pause', '1h')
      return fs.existsSync(await ctx.tempDir())
    })
    expect((await rehearse(handler, null)).output).toBe(true)
    expect(fs.readdirSync(tmp)).toEqual([])
  })
})

describe('the temporary folders of another worker', () => {
  async function startOwner(...args: string[]): Promise<{ child: Child; dir: string }> {
    const child = new Child('temp-dir.mjs', args)
    onTestFinished(() => child.kill())
    return { child, dir: await child.line(tmp) }
  }

  it('stay while it is frozen, and are removed by the next worker after it is killed', async () => {
    requireLinux('the sockets that show whether a worker is alive')
    const { child, dir } = await startOwner()
    child.signal('SIGSTOP')
    fs.utimesSync(dirname(dir), 0, 0)
    await startAndStopWorker()
    expect(fs.existsSync(dir)).toBe(true)
    await child.kill()
    fs.utimesSync(dirname(dir), new Date(), new Date())
    await startAndStopWorker()
    expect(fs.readdirSync(tmp)).toEqual([])
  })

  it('stay until a day after the last heartbeat if the worker is on another machine', async () => {
    const { child, dir } = await startOwner()
    await child.kill()
    const foreign = join(tmp, basename(dirname(dir)).replace(/[0-9a-f]{12}/, '0'.repeat(12)))
    fs.renameSync(dirname(dir), foreign)
    await startAndStopWorker()
    expect(fs.existsSync(foreign)).toBe(true)
    fs.utimesSync(foreign, 0, 0)
    await startAndStopWorker()
    expect(fs.readdirSync(tmp)).toEqual([])
  })

  it('are removed by their owner without root privileges, although a subfolder is read-only', async () => {
    requirePosix('file modes')
    const { child } = await startOwner(String(NOBODY))
    child.send('close')
    await child.line('closed')
    expect(fs.readdirSync(tmp)).toEqual([])
  })
})
