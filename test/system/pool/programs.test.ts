/** Tests the programs that handlers start: when they are killed, and what a signal to all processes costs a job. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob, type Holdfast, handle, inThread, retry, type ThreadOptions } from 'holdfast'
import { pino } from 'pino'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { readProcessFile } from '#dist/src/core/programs/process-table.js'
import { Child } from '../../support/child.ts'
import { eventually, nextEvent, rejection } from '../../support/event.ts'
import { requireLinux } from '../../support/platform.ts'
import { areGone, childrenOf } from '../../support/process-tree.ts'
import { killWritten, writtenPid } from '../../support/servers/pid-file.ts'
import { handlerUrl } from '../../support/thread-pool.ts'

const module = handlerUrl('programs.mjs')
const job = defineJob<string>('program', { retry: retry.none() })

let folder: string
let hf: Holdfast
let warnings: { code?: string; msg: string }[]

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'programs-test-'))
  vi.stubEnv('FOLDER', folder)
  warnings = []
  hf = await connect('memory:', {
    logger: pino({ level: 'warn' }, { write: (line) => warnings.push(JSON.parse(line)) }),
  })
})

afterEach(async () => {
  await hf.close({ deadline: 0 })
  killWritten(readdirSync(folder).map((name) => join(folder, name)))
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

const pidOf = (name: string): Promise<number> => writtenPid(join(folder, name))
const untilGone = (...pids: number[]) => eventually(() => areGone(pids), 'the programs are gone')
const perform = async (act: string): Promise<unknown> => (await hf.enqueue(job, act)).result()
const logged = (): string => (existsSync(join(folder, 'log')) ? readFileSync(join(folder, 'log'), 'utf8') : '')

beforeAll(() => requireLinux('/proc and setsid'))

describe.each(['thread', 'process'] as const)('the programs of a %s', (isolation) => {
  async function start(options: ThreadOptions = {}, killGrace = 50) {
    const handlers = [inThread(job, module, { isolation, ...options })]
    const worker = await hf.worker({ handlers, concurrency: 1, killGrace })
    return { worker, helper: await pidOf('setup-helper'), browser: await pidOf('setup-browser') }
  }

  // Guarantees: F18.
  it.each(['awaits', 'blocks', 'loops'])('are killed with a handler that %s, without losing its slot', async (act) => {
    const { worker, helper, browser } = await start()
    const running = await hf.enqueue(job, act)
    const program = await pidOf('program')
    await hf.cancel(running.id)
    expect((await rejection(running.result())).code).toBe('JOB_CANCELLED')
    await untilGone(program, helper, browser)
    expect([worker.lostSlots, logged()]).toEqual([0, ''])
  })

  it('leave no zombie if the handler was waiting for them', async () => {
    await start()
    const running = await hf.enqueue(job, 'awaits')
    const program = await pidOf('program')
    await hf.cancel(running.id)
    await rejection(running.result())
    // The programs of a process are adopted and collected by the system.
    const parent = readProcessFile(program, 'stat').split(' ')[3]
    expect(parent).not.toBe(String(process.pid))
  })

  // Guarantees: F18.
  it.each(['returnsAtAbort', 'orphans'])(
    'end with a stopped attempt, and its successor gets a new setup(): %s',
    async (act) => {
      const { helper } = await start({}, 60_000)
      const before = await perform('place')
      const running = await hf.enqueue(job, act)
      const program = await pidOf('program')
      await hf.cancel(running.id)
      await rejection(running.result())
      await untilGone(program)
      expect(await perform('place')).not.toBe(before)
      await untilGone(helper)
      expect(logged()).toBe('teardown\n')
    },
  )

  it('cause a replacement if they are killed from outside, but not if the handler kills them', async () => {
    const { helper } = await start()
    const before = await perform('place')
    await perform('killsById')
    expect(await perform('place')).toBe(before)
    process.kill(helper, 'SIGKILL')
    await eventually(() => logged() !== '', 'the teardown runs')
    expect(await perform('place')).not.toBe(before)
  })

  it('survive a normal exit in a session of their own, unless an exit listener ends them', async () => {
    const { worker } = await start()
    await perform('startsDaemon')
    await perform('closesAtExit')
    const ending = await Promise.all(['background', 'program'].map(pidOf))
    await worker.stop()
    await untilGone(...ending)
    expect(await areGone([await pidOf('daemon')])).toBe(false)
  })

  it('survive process.exit(0) of an idle worker in a session of their own, except for those of setup()', async () => {
    await new Child('programs.mjs', [isolation, 'startsDaemon', 'exit']).exited
    await untilGone(...(await Promise.all(['background', 'setup-browser'].map(pidOf))))
    expect(await areGone([await pidOf('daemon')])).toBe(false)
  })

  it('all end with a kill, including those of finished jobs', async () => {
    const { worker, helper, browser } = await start()
    await perform('detaches')
    await perform('startsDaemon')
    const running = await hf.enqueue(job, 'detachesAndAwaits')
    const programs = await Promise.all(['daemon', 'finished-detached', 'detached', 'program'].map(pidOf))
    await worker.stop({ deadline: 0 })
    await untilGone(helper, browser, ...programs)
    expect(await hf.get(running.id)).toMatchObject({ state: 'queued', attempts: 0 })
  })

  it('that are detached survive a teardown, and no watcher remains', async () => {
    const before = await childrenOf(process.pid)
    const { worker, helper, browser } = await start()
    await worker.stop()
    await untilGone(helper)
    expect([logged(), await areGone([browser])]).toEqual(['teardown\n', false])
    const isLeft = (pid: number): boolean => pid !== browser && !before.includes(pid)
    await eventually(async () => !(await childrenOf(process.pid)).some(isLeft), 'the watcher exits')
  })

  it.each([
    ['throws', 'its teardown() failed: Error: the browser did not close'],
    ['hangs', 'it did not end within 5000 ms'],
  ])('of setup() are killed if teardown() %s', async (how, problem) => {
    const { worker, helper, browser } = await start({ env: { TEARDOWN: how } })
    await worker.stop()
    await untilGone(helper, browser)
    expect(warnings).toMatchObject([{ code: 'TEARDOWN_FAILED', msg: expect.stringContaining(problem) }])
  })

  // Guarantees: F18.
  it.each(['detachesAndAwaits', 'blocks'])('end after SIGKILL of the worker: %s', async (act) => {
    const worker = new Child('programs.mjs', [isolation, 'detaches', act])
    try {
      const names = ['program', 'setup-helper', 'setup-browser', ...(act === 'blocks' ? [] : ['detached'])]
      await pidOf('program')
      const pids = await Promise.all(names.map(pidOf))
      const earlier = await pidOf('finished-detached')
      await worker.kill()
      await untilGone(earlier, ...pids)
    } finally {
      await worker.kill()
    }
  })
})

// Guarantees: F18.
it.each([
  ['attached', 'thread', 'awaits'],
  ['detached', 'thread', 'awaits'],
  ['detached', 'process', 'awaits'],
  ['detached', 'process', 'blocks'],
])('the %s program of a %s that %s ends with a worker that was blocked', async (...args) => {
  const worker = new Child('killed-while-blocked.mjs', args)
  await worker.exited
  expect(worker.wasKilled, worker.errors).toBe(true)
  await untilGone(await pidOf('program'))
})

describe.each(['inline', 'thread', 'process'] as const)('SIGTERM to the program of a handler that runs %s', (place) => {
  async function start(act: string, options: ThreadOptions = {}) {
    const { default: run } = await import(module.href)
    const handler = place === 'inline' ? handle(job, run) : inThread(job, module, { isolation: place, ...options })
    const worker = await hf.worker({ handlers: [handler], concurrency: 1 })
    const { id } = await hf.enqueue(job, act)
    return { worker, id, program: await pidOf('program') }
  }

  const RELEASED = { state: 'queued', attempts: 0 }

  // Guarantees: F19.
  it.each(['awaits', 'inStep'])('releases the job if the shutdown begins afterwards: %s', async (act) => {
    const { worker, id, program } = await start(act)
    process.kill(program, 'SIGTERM')
    await eventually(() => !existsSync(`/proc/${program}`), 'the handler has seen the exit')
    await worker.stop({ deadline: '1m' })
    expect(await hf.get(id)).toMatchObject(RELEASED)
    expect((await hf.steps(id)).filter(({ outcome }) => outcome === 'failed')).toEqual([])
  })

  it('releases the job if the shutdown has begun', async () => {
    const { worker, id, program } = await start('awaits', { batch: { size: 1 } })
    const stopped = worker.stop({ deadline: '1m' })
    process.kill(program, 'SIGTERM')
    await stopped
    expect(await hf.get(id)).toMatchObject(RELEASED)
  })

  it('fails the attempt if no shutdown follows', async () => {
    const { worker, id, program } = await start('awaits')
    const dead = nextEvent(worker, 'dead')
    process.kill(program, 'SIGTERM')
    await dead
    expect((await hf.get(id))?.lastFailure?.message).toBe('the program ended with SIGTERM')
  })

  it('differs from a program that fails by itself during a shutdown', async () => {
    const { worker, id, program } = await start('fails')
    const children = await eventually(async () => (await childrenOf(program)).at(0), 'its child starts')
    const stopped = worker.stop({ deadline: '1m' })
    process.kill(program, 'SIGUSR1')
    await stopped
    if (!(await areGone([children]))) process.kill(children, 'SIGKILL')
    expect(await hf.get(id)).toMatchObject({ state: 'dlq', lastFailure: { message: 'the program ended with 1' } })
  })
})

// Guarantees: F19.
it.each(['SIGTERM', 'SIGINT'] as const)('a handler process ignores %s', async (signal) => {
  await hf.worker({ handlers: [inThread(job, handlerUrl('thread-behaviour.mjs'), { isolation: 'process' })] })
  const place = async (): Promise<unknown> => (await hf.enqueue(job, { act: 'thread' } as never)).result()
  const before = await place()
  process.kill(Number.parseInt(String(before), 10), signal)
  expect(await place()).toBe(before)
})

it('releases a job whose browser from setup() got the signal of a shutdown', async () => {
  const worker = await hf.worker({ handlers: [inThread(job, module)], concurrency: 1 })
  const { id } = await hf.enqueue(job, 'usesBrowser')
  await pidOf('program')
  const stopped = worker.stop({ deadline: '1m' })
  process.kill(await pidOf('setup-browser'), 'SIGUSR2')
  await stopped
  expect(await hf.get(id)).toMatchObject({ state: 'queued', attempts: 0 })
})
