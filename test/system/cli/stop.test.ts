/**
 * How `holdfast work` shuts down: on signals, with handlers that do not stop, when a job crashes the process, and when
 * the parent of a handler process dies.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { connect, type Holdfast } from 'holdfast'
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest'
import { type CliProcess, startCli, temporaryFolder } from '../../support/cli.ts'
import { eventually, within } from '../../support/event.ts'
import { areGone } from '../../support/process-tree.ts'
import { killWritten, writtenPid } from '../../support/servers/pid-file.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'

// Guarantees: F10, W6.

const folder = temporaryFolder()
const INDEX = JSON.stringify(new URL('../../../dist/src/index.js', import.meta.url).href)
const DIST_INDEX =
  process.env.HOLDFAST_DIST === undefined ? INDEX : JSON.stringify(`${process.env.HOLDFAST_DIST}/src/index.js`)

/** A handler that writes its process ID to a file, then performs the action named in its input. */
const HANDLER = `
import { execSync, spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
export default ({ act, file }) => {
  writeFileSync(file, String(process.pid))
  if (act === 'loop') for (;;);
  // The program drops its environment, so that Holdfast cannot find it and the call does not return.
  if (act === 'sleep') execSync(\`exec env -i sh -c 'echo $$ > "\${file}.sleeper"; exec sleep 300'\`)
  // A native crash in a thread kills the whole process.
  if (act === 'crash') process.kill(process.pid, 'SIGSEGV')
  if (act === 'waits' || act === 'leaves') {
    const { ppid } = process
    const program = spawn('sleep', ['300'], { stdio: 'ignore' })
    writeFileSync(\`\${file}.sleeper\`, String(program.pid))
    if (act === 'waits') return new Promise((resolve) => program.on('exit', resolve))
    while (process.ppid === ppid);
    process.exit(1)
  }
  if (act === 'deaf') return new Promise(() => {})
  return 'done'
}`

const MODULE = `
import { existsSync } from 'node:fs'
import { defineJob, handle, inThread } from ${DIST_INDEX}
import run from './handler.mjs'
const module = new URL('./handler.mjs', import.meta.url)
const all = {
  inline: handle(defineJob('inline'), run),
  thread: inThread(defineJob('thread'), module),
  process: inThread(defineJob('process'), module, { isolation: 'process' }),
}
const { types, killAfterFiles, ...options } = JSON.parse(process.env.WORKER_OPTIONS)
// A handler can still be terminated before its program has started, so the kill grace lasts until these files exist.
if (killAfterFiles !== undefined) {
  // No other timer has this delay.
  options.killGrace = 1_234_567
  const { systemTimers } = await import(${DIST_INDEX.replace('src/index.js', 'src/core/clock.js')})
  const { set } = systemTimers
  systemTimers.set = (callback, delayMs, ...args) => {
    if (delayMs !== options.killGrace) return set(callback, delayMs, ...args)
    const timer = setInterval(() => {
      if (!killAfterFiles.every((file) => existsSync(file))) return
      clearInterval(timer)
      callback()
    }, 50)
    return timer
  }
}
export default {
  handlers: Object.entries(all).flatMap(([type, handler]) => (types.includes(type) ? [handler] : [])),
  concurrency: 2,
  lease: '10m',
  killGrace: 50,
  ...options,
}`

const STORES = ['sqlite', 'postgres', 'redis'] as const
const servers = new Map<string, PostgresServer | RedisServer>()

beforeAll(async () => {
  writeFileSync(join(folder, 'handler.mjs'), HANDLER)
  writeFileSync(join(folder, 'worker.mjs'), MODULE)
  servers.set('postgres', await PostgresServer.start())
  servers.set('redis', await RedisServer.start({ appendOnly: true }))
})
afterAll(() => Promise.all([...servers.values()].map((server) => server.stop())))

const started: CliProcess[] = []
const clients: Holdfast[] = []
/** PID files of handler processes and the programs they start, for cleanup if a test leaves them running. */
const sleepers: string[] = []
afterEach(async () => {
  killWritten(sleepers.splice(0))
  for (const { child } of started.splice(0))
    if (child.exitCode === null && child.signalCode === null) child.kill('SIGKILL')
  await Promise.all(clients.splice(0).map((client) => client.close()))
})

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

interface Stage {
  readonly hf: Holdfast
  work(options?: object, flags?: readonly string[]): CliProcess
  /** Enqueues a job and returns its ID and the file to which it writes its PID. */
  job(type: string, act: string, options?: object): Promise<{ id: string; file: string; pid: () => Promise<number> }>
}

async function stage(name: string, store: (typeof STORES)[number] = 'sqlite'): Promise<Stage> {
  const url = servers.get(store)?.url ?? `sqlite:${join(folder, `${name}.db`)}`
  // All tests share one server, so each uses its own namespace.
  const namespace = `${store}-${name}`
  const hf = await connect(url, { logger: silent, namespace })
  clients.push(hf)
  let count = 0
  const types: string[] = []
  return {
    hf,
    work: (options = {}, flags = []) => {
      const env = { HOLDFAST_URL: url, HOLDFAST_LOG: 'silent', WORKER_OPTIONS: JSON.stringify({ types, ...options }) }
      const args = ['work', './worker.mjs', '--json', '--stop-deadline', '100ms', '--namespace', namespace, ...flags]
      const run = startCli(args, { env, cwd: folder })
      run.ended.catch(() => {})
      started.push(run)
      return run
    },
    job: async (type, act, options = {}) => {
      count += 1
      types.push(type)
      const file = join(folder, `${namespace}-${count}`)
      sleepers.push(`${file}.sleeper`)
      if (type === 'process') sleepers.push(file)
      const { id } = await hf.enqueue(type, { act, file }, options)
      const begun = ['sleep', 'waits', 'leaves'].includes(act) ? `${file}.sleeper` : file
      return {
        id,
        file,
        pid: async () => {
          await writtenPid(begun)
          return writtenPid(file)
        },
      }
    },
  }
}

describe('one signal', () => {
  it.each([
    ['an inline handler that ignores it', 'sqlite', 'inline', 'deaf'],
    ['an inline handler that ignores it', 'postgres', 'inline', 'deaf'],
    ['an inline handler that ignores it', 'redis', 'inline', 'deaf'],
    ['a thread in a loop', 'sqlite', 'thread', 'loop'],
    ['a process in a loop', 'sqlite', 'process', 'loop'],
  ] as const)(
    'with %s on %s: exits with 0 and releases the job immediately without using an attempt',
    async (_name, store, type, act) => {
      const { hf, work, job } = await stage(`once-${type}`, store)
      const { id, pid } = await job(type, act)
      const run = work()
      await pid()
      run.child.kill('SIGTERM')
      const { code, stdout } = await within(run.ended, 'the process ends')
      expect(code).toBe(0)
      expect(JSON.parse(stdout)).toMatchObject({ completed: 0, failed: 0, dead: 0 })
      expect(await hf.get(id)).toMatchObject({ state: 'queued', attempts: 0, leaseExpiresAt: null })
    },
  )

  it('with a thread in a native call: releases the job and exits without waiting for the call', async () => {
    const { hf, work, job } = await stage('once-native')
    const { id, pid } = await job('thread', 'sleep')
    const run = work()
    await pid()
    run.child.kill('SIGTERM')
    await within(run.ended, 'the process ends')
    expect(await hf.get(id)).toMatchObject({ state: 'queued', attempts: 0 })
  })
})

describe('two signals', () => {
  /** Repeats the signal until the process exits, because two signals sent together can be delivered as one. */
  async function twice(run: CliProcess, signal: NodeJS.Signals): Promise<void> {
    run.child.kill(signal)
    const again = setInterval(() => run.child.kill(signal), 50)
    await within(run.ended, 'the process ends').finally(() => clearInterval(again))
  }

  it.each(STORES)(
    'exit immediately with 1, kill the handler processes and leave the job leased, on %s',
    async (store) => {
      const { hf, work, job } = await stage('twice', store)
      const { id, pid } = await job('process', 'loop')
      const run = work({ killGrace: '1h' })
      const child = await pid()
      expect(isAlive(child)).toBe(true)
      await twice(run, 'SIGTERM')
      expect(await run.ended).toMatchObject({ code: 1, stdout: '' })
      await eventually(() => !isAlive(child), 'the handler process is gone')
      expect((await hf.get(id))?.state).toBe('running')
    },
  )

  it('end the process even while a thread is in a native call', async () => {
    const { work, job } = await stage('twice-native')
    const { pid } = await job('thread', 'sleep')
    const run = work({ killGrace: '1h' })
    await pid()
    await twice(run, 'SIGINT')
    expect(await run.ended).toMatchObject({ stdout: '' })
  })
})

it.each(STORES)('a worker exits when all its slots are lost, so that it can be restarted, on %s', async (store) => {
  const { hf, work, job } = await stage('stuck', store)
  const options = { timeout: 100, maxAttempts: 1 }
  const jobs = [await job('thread', 'sleep', options), await job('thread', 'sleep', options)]
  const run = work({ killAfterFiles: jobs.map(({ file }) => `${file}.sleeper`) })
  await Promise.all(jobs.map(({ pid }) => pid()))
  const { code, stderr } = await within(run.ended, 'the process ends')
  expect(code).not.toBe(0)
  expect(stderr).toMatch(/the worker is stopping: .*2 handler threads or processes cannot be terminated/)
  expect(stderr).toMatch(/[23] of the handlers cannot be stopped/)
  for (const { id } of jobs) expect(await hf.get(id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'TIMEOUT' } })
})

it('work --until-empty reports the problem and exits when all its slots are lost', async () => {
  const { work, job } = await stage('stuck-until-empty')
  const options = { timeout: 100, maxAttempts: 1 }
  const jobs = [await job('thread', 'sleep', options), await job('thread', 'sleep', options)]
  const run = work({ killAfterFiles: jobs.map(({ file }) => `${file}.sleeper`) }, ['--until-empty'])
  await Promise.all(jobs.map(({ pid }) => pid()))
  const { code, stdout, stderr } = await within(run.ended, 'the process ends')
  expect({ isFailure: code !== 0, stdout }).toEqual({ isFailure: true, stdout: '' })
  expect(stderr).toMatch(/cannot be terminated/)
})

it('a handler process exits with its parent, even in an endless loop', async () => {
  const { work, job } = await stage('orphan')
  const { pid } = await job('process', 'loop')
  const run = work()
  const child = await pid()
  run.child.kill('SIGKILL')
  await run.ended
  await eventually(() => !isAlive(child), 'the handler process is gone')
})

it.each([
  ['awaits it', 'waits'],
  ['ends its process as soon as it has no parent', 'leaves'],
])('a handler process and the program it started exit with the parent when the handler %s', async (_name, act) => {
  const { work, job } = await stage(`orphan-${act}`)
  const { pid, file } = await job('process', act)
  const run = work()
  const child = await pid()
  const program = await writtenPid(`${file}.sleeper`)
  expect(await areGone([child, program])).toBe(false)
  run.child.kill('SIGKILL')
  await run.ended
  await eventually(() => areGone([child, program]), 'both are gone')
})

// Guarantees: F11.
it('a job that crashes the whole process is dead-lettered after three crashes, and the other jobs complete', async () => {
  const { hf, work, job } = await stage('poison')
  const poison = await job('thread', 'crash')
  const good = await Promise.all(Array.from({ length: 20 }, () => job('inline', 'end')))
  // A reaper excuses a short lease after a brief stall. So the lease is long, and each death is moved into the past.
  const expireLeases = () =>
    new Database(join(folder, 'poison.db'))
      .exec("UPDATE holdfast_job SET lease_expires_at = lease_expires_at - 60000 WHERE state = 'running'")
      .exec('UPDATE holdfast_worker SET heartbeat_at = heartbeat_at - 60000')
      .exec('UPDATE holdfast_member SET expires_at = expires_at - 60000')
      .exec('UPDATE holdfast_task_lock SET expires_at = expires_at - 60000')
      .close()
  let deaths = 0
  let isOver = false
  // Acts as a supervisor that restarts the worker whenever it dies.
  const supervised = (async () => {
    while (!isOver) {
      const run = work({ lease: 60_000, reap: 50, poll: 20, prefetch: 0 })
      const { code } = await run.ended
      if (code !== 0) deaths += 1
      expireLeases()
    }
  })()
  const isDead = async () => (await hf.get(poison.id))?.state === 'dlq'
  await eventually(isDead, 'the poison is dead', { progress: () => deaths })
  // Jobs that run next to the poison job also lose an attempt in a crash. Their history shows it, but they are not
  // dead-lettered.
  await eventually(async (see) => see((await hf.stats()).counts.completed) === 20, 'the others are done')
  isOver = true
  for (const { child } of started) if (child.exitCode === null && child.signalCode === null) child.kill('SIGTERM')
  await supervised
  expect(deaths).toBe(3)
  expect(await hf.get(poison.id)).toMatchObject({ dlqCode: 'CRASH_LOOP', attempts: 3 })
  const attempts = await hf.attempts(poison.id)
  expect(attempts.map(({ outcome, failure }) => [outcome, failure?.code])).toEqual(
    Array.from({ length: 3 }, () => ['crashed', 'LEASE_EXPIRED']),
  )
  for (const { id } of good) {
    const outcomes = (await hf.attempts(id)).map(({ outcome, failure }) => failure?.code ?? outcome)
    expect(new Set([...outcomes, 'LEASE_EXPIRED'])).toEqual(new Set(['succeeded', 'LEASE_EXPIRED']))
  }
})
