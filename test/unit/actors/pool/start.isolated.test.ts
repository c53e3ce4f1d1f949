/**
 * Tests starting and stopping the pool. All modules must load before the first claim, and nothing may keep the process
 * alive after a stop.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { PoolActor } from '#dist/src/actors/pool/pool-actor.js'
import type { ThreadOutcome } from '#dist/src/actors/pool/thread-run.js'
import { sharedMonotonic, systemTimers } from '#dist/src/core/clock.js'
import { inThread } from '#dist/src/definitions/handler.js'
import { type IsolationOptions, parseIsolation } from '#dist/src/definitions/isolation.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { eventually } from '../../../support/event.ts'
import { failure, handlerUrl, output, recorder, TestPool, task } from '../../../support/thread-pool.ts'
import { IDLE_MS, TOTAL_MS } from '../../../support/wait.ts'

let folder: string
const root = fileURLToPath(new URL('../../../..', import.meta.url))
const dist = process.env.HOLDFAST_DIST ?? join(root, 'dist')

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'holdfast # pool-'))
})

afterEach(() => rmSync(folder, { recursive: true, force: true }))

const poolOf = (modules: readonly URL[], options: IsolationOptions = {}): PoolActor =>
  new PoolActor({
    threads: 2,
    timers: systemTimers,
    modules: modules.map((module) => inThread(defineJob('test'), module, options)),
  })

describe.each(['thread', 'process'] as const)('the start of a %s', (kind) => {
  const isolation = parseIsolation({ isolation: kind }, 'inThread')
  const broken = [
    ['loading/load-missing-default.mjs', 'expected `export default` of a function'],
    ['loading/load-throws.mjs', 'failed to load: RangeError: thrown while loading'],
    [
      'loading/load-exits.mjs',
      `its ${kind} died while loading it: ${kind === 'thread' ? 'worker exited with code: 5' : 'it exited with code 5'}`,
    ],
    ['loading/load-setup-fails.mjs', 'its setup() failed: Error: no database here'],
    ['no-such-file.mjs', 'the file does not exist'],
  ] as const

  it.each(broken)('rejects %s with its path and the problem', async (name, problem) => {
    const module = handlerUrl(name)
    const actor = poolOf([handlerUrl('noop.mjs'), module], { isolation: kind })
    const error = await actor.start().then(
      () => null,
      (thrown: unknown) => thrown,
    )
    expect(error).toMatchObject({ name: 'HoldfastError', code: 'HANDLER_MODULE_INVALID' })
    expect(String(error)).toContain(`handler module ${fileURLToPath(module)}: ${problem}`)
    const after = actor.run(task(1, { module: handlerUrl('noop.mjs'), isolation }), recorder().services)
    expect(failure(await after.outcome)).toMatchObject({ kind: 'failed', code: 'CLOSED' })
  })

  // Guarantees: F7.
  it('notices an abort before starting the handler, even if setup() blocked the event loop', async () => {
    const at = (name: string): string => join(folder, name)
    writeFileSync(
      at('blocks.mjs'),
      `import { appendFileSync, existsSync } from 'node:fs'
      export function setup() {
        appendFileSync(${JSON.stringify(at('setups'))}, '.')
        while (!existsSync(${JSON.stringify(at('open'))}));
      }
      export default (name) => {
        if (name === 'exit') process.exit(1)
        appendFileSync(${JSON.stringify(at('called'))}, name)
      }`,
    )
    writeFileSync(at('open'), '')
    const module = pathToFileURL(at('blocks.mjs'))
    const actor = new PoolActor({ threads: 1, timers: systemTimers, modules: [{ module, isolation }] })
    await actor.start()
    try {
      const run = (name: string) => actor.run(task(name, { module, isolation }), recorder().services)
      await run('exit').outcome
      rmSync(at('open'))
      const unwanted = run('unwanted')
      await eventually((see) => see(readFileSync(at('setups'), 'utf8')) === '..', 'it loads again')
      unwanted.abort({ code: 'JOB_CANCELLED', message: 'while it loads' })
      writeFileSync(at('open'), '')
      expect(failure(await unwanted.outcome)).toMatchObject({ kind: 'failed', code: 'JOB_CANCELLED' })
      expect(output(await run('next').outcome)).toBeUndefined()
      expect(readFileSync(at('called'), 'utf8')).toBe('next')
    } finally {
      await actor.stop()
    }
  })

  it('does not call the handler after the deadline, even without an abort from the main thread', async () => {
    const pool = new TestPool({ threads: 1 }, { isolation: kind })
    await pool.actor.start()
    const { services, seen } = recorder()
    const input = { act: 'progress', value: 'never' }
    const late = task(input, { isolation: pool.isolation, startBefore: sharedMonotonic() })
    expect(failure(await pool.actor.run(late, services).outcome)).toMatchObject({
      kind: 'failed',
      code: 'DEADLINE_EXCEEDED',
    })
    const inTime = task(
      { act: 'echo', value: 1 },
      { isolation: pool.isolation, startBefore: sharedMonotonic() + 60_000 },
    )
    expect(output(await pool.actor.run(inTime, services).outcome)).toBe(1)
    expect(seen.progress).toEqual([])
    await pool.actor.stop()
  })

  it('rejects a syntax error and a missing dependency, and loads a path with a space and a hash', async () => {
    const write = (name: string, text: string): URL => {
      writeFileSync(join(folder, name), text)
      return pathToFileURL(join(folder, name))
    }
    await expect(
      poolOf([write('syntax.mjs', 'export default function ( {')], { isolation: kind }).start(),
    ).rejects.toThrow(/syntax\.mjs: failed to load: SyntaxError/)
    const needs = write('needs.mjs', "import './absent.mjs'\nexport default () => 1")
    await expect(poolOf([needs], { isolation: kind }).start()).rejects.toThrow(
      /needs\.mjs: failed to load: .*absent\.mjs/,
    )
    const fine = write('fine.mjs', 'export default (input) => input + 1')
    const actor = poolOf([fine], { isolation: kind })
    await actor.start()
    expect(output(await actor.run(task(1, { module: fine, isolation }), recorder().services).outcome)).toBe(2)
    await actor.stop()
  })
})

describe('start', () => {
  it('gives each heap limit its own threads and rejects an unregistered module', async () => {
    const module = handlerUrl('thread-behaviour.mjs')
    const actor = new PoolActor({
      threads: 1,
      timers: systemTimers,
      modules: [inThread(defineJob('a'), module), inThread(defineJob('b'), module, { maxHeapMb: 64 })],
    })
    await actor.start()
    const run = (maxHeapMb: number | null, url = module) => {
      const isolation = parseIsolation(maxHeapMb === null ? {} : { maxHeapMb }, 'inThread')
      return actor.run(task({ act: 'thread' }, { module: url, isolation }), recorder().services).outcome
    }
    expect(output(await run(null))).not.toBe(output(await run(64)))
    expect(failure(await run(128))).toMatchObject({ kind: 'failed', code: 'HANDLER_MODULE_INVALID' })
    expect(failure(await run(null, handlerUrl('noop.mjs')))).toMatchObject({ code: 'HANDLER_MODULE_INVALID' })
    await actor.stop()
  })
})

describe('when no more threads can be created', () => {
  it('the waiting jobs are released and the process survives', () => {
    // Runs a copy of the build in a separate process, and deletes its thread file after the start.
    cpSync(dist, join(folder, 'dist'), { recursive: true })
    cpSync(join(root, 'package.json'), join(folder, 'package.json'))
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction')
    writeFileSync(join(folder, 'handler.mjs'), 'export default (code) => process.exit(code)')
    writeFileSync(
      join(folder, 'main.mjs'),
      `import { rmSync } from 'node:fs'
      import { PoolActor } from './dist/src/actors/pool/pool-actor.js'
      import { systemTimers } from './dist/src/core/clock.js'
      import { parseIsolation } from './dist/src/definitions/isolation.js'
      const module = new URL('./handler.mjs', import.meta.url)
      const isolation = parseIsolation({}, 'inThread')
      const modules = [{ module, isolation }]
      const warnings = []
      const warn = ({ code }) => warnings.push(code)
      const actor = new PoolActor({ threads: 2, timers: systemTimers, modules, warn })
      await actor.start()
      rmSync(new URL('./dist/workers/handler-worker.js', import.meta.url))
      const job = { jobId: 'a/1', metadata: null, traceId: null, deadlineAt: null }
      const run = () => actor.run({ module, input: 1, isolation, job }, { log() {} }).outcome
      const outcomes = await Promise.all([run(), run(), run(), run()])
      await actor.stop()
      console.log(JSON.stringify({ warnings, outcomes }))`,
    )
    const child = spawnSync(process.execPath, ['main.mjs'], { cwd: folder, encoding: 'utf8', timeout: TOTAL_MS })
    expect({ status: child.status, stderr: child.stderr }).toEqual({ status: 0, stderr: '' })
    const { warnings, outcomes } = JSON.parse(child.stdout)
    expect(outcomes.map((outcome: ThreadOutcome) => outcome.kind)).toEqual([
      'crashed',
      'crashed',
      'unloaded',
      'unloaded',
    ])
    expect(outcomes[3].failure.message).toContain('handler-worker.js')
    expect(warnings).toContain('HANDLER_MODULE_INVALID')
  })
})

describe('stop', () => {
  it('crashes running attempts, releases queued ones and rejects new ones', async () => {
    const pool = new TestPool({ threads: 1 })
    await pool.actor.start()
    const running = pool.run({ act: 'loops' })
    const waiting = pool.run({ act: 'echo', value: 1 })
    await pool.actor.stop()
    expect(failure(await running.outcome)).toMatchObject({ kind: 'crashed', code: 'PANIC' })
    expect(failure(await waiting.outcome)).toMatchObject({ kind: 'failed', code: 'SHUTTING_DOWN' })
    expect(failure(await pool.act('echo'))).toMatchObject({ kind: 'failed', code: 'CLOSED' })
  })

  const built = (file: string): string => JSON.stringify(pathToFileURL(join(dist, 'src', file)).href)

  const script = (end: string, options: IsolationOptions): string => `
    import { PoolActor } from ${built('actors/pool/pool-actor.js')}
    import { systemTimers } from ${built('core/clock.js')}
    import { parseIsolation } from ${built('definitions/isolation.js')}
    const isolation = parseIsolation(${JSON.stringify(options)}, 'inThread')
    const module = new URL(${JSON.stringify(handlerUrl('noop.mjs').href)})
    const actor = new PoolActor({ threads: 3, timers: systemTimers, modules: [{ module, isolation }] })
    await actor.start()
    const job = { jobId: 'a/1', metadata: null, traceId: null, deadlineAt: null }
    const run = () => actor.run({ module, input: 1, isolation, job }, { log() {} }).outcome
    const outcomes = await Promise.all([run(), run(), run(), run()])
    console.log(outcomes.map((outcome) => outcome.kind).join())
    // Fails before the pool's default idle timeout could let the process exit.
    setTimeout(() => process.exit(1), ${IDLE_MS}).unref()
    ${end}`

  it.each([
    ['an idle pool', '', {}],
    ['a stopped pool', 'await actor.stop()', {}],
    ['an idle pool of processes', '', { isolation: 'process' }],
    ['a stopped pool of processes', 'await actor.stop()', { isolation: 'process', idleTimeout: 5_000 }],
  ] as const)('%s lets the process exit with nothing on stderr', (_name, end, options) => {
    const file = join(folder, 'main.mjs')
    writeFileSync(file, script(end, options))
    const { status, stdout, stderr } = spawnSync(process.execPath, [file], { encoding: 'utf8', timeout: TOTAL_MS })
    expect({ status, stdout, stderr }).toEqual({
      status: 0,
      stdout: 'succeeded,succeeded,succeeded,succeeded\n',
      stderr: '',
    })
  })
})
