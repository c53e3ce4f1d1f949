/** Tests uncaught errors in handler threads and processes whose preload listens for them, as error trackers do. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { beforeAll, expect, it } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { writeFiles } from '../../support/flags-app.ts'

const root = temporaryFolder()

beforeAll(() => {
  mkdirSync(join(root, 'node_modules'))
  symlinkSync(fileURLToPath(new URL('../../..', import.meta.url)), join(root, 'node_modules/holdfast'), 'junction')
})

/** The report is asynchronous, so an immediate exit would lose it. */
const TRACKER = `globalThis.report = (error) => setTimeout(() => require('node:fs').appendFileSync('reports', error.message + ' '), globalThis.reportMs ?? 20)
  process.on('uncaughtException', report).on('unhandledRejection', report)`

const MAIN = `import { connect, defineJob, inThread, retry } from 'holdfast'
  const hf = await connect('memory:')
  const outcomes = await Promise.all(['thread', 'process'].map(async (isolation) => {
    const job = defineJob(isolation, { queue: isolation, retry: retry.none(), timeout: '15s' })
    const { id } = await hf.enqueue(job, null)
    await hf.runUntilEmpty({ concurrency: 1, handlers: [inThread(job, new URL('./job.mjs', import.meta.url), { isolation })] })
    const { state, lastFailure } = await hf.get(id)
    return lastFailure?.message ?? state
  }))
  console.log(JSON.stringify(outcomes))
  await hf.close()`

const IMPORT = '--import=./tracker.cjs'
const REQUIRE = '--require=./tracker.cjs'

/** Returns the outcomes in a thread and in a process, and the messages that the preload has reported. */
async function run(job: string, flags = [IMPORT], nodeOptions = '', main = MAIN) {
  const cwd = mkdtempSync(join(root, 'app-'))
  writeFiles(cwd, { 'main.mjs': main, 'tracker.cjs': TRACKER, 'job.mjs': job, reports: '' })
  const env = { ...process.env, NODE_OPTIONS: nodeOptions }
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, 'main.mjs'], { cwd, env })
  return { outcomes: JSON.parse(stdout), reports: readFileSync(join(cwd, 'reports'), 'utf8').trim() }
}

const THROW = `throw new Error('boom')`
const REJECT = `Promise.reject(new Error('boom'))`
const crashed = expect.stringContaining('died: boom')

/** A handler whose callback runs `fault`. `after` runs once Node has raised the error. */
const handlerWith = (fault: string, after = ''): string =>
  `export default () => new Promise((resolve) => setImmediate(() => { setImmediate(() => { ${after} }); ${fault} }))`

it.concurrent.each([
  ['a rejection, with NODE_OPTIONS', handlerWith(REJECT), [], REQUIRE],
  [
    'a rejection in a handler that then throws',
    handlerWith(REJECT, `resolve({ then: () => { ${THROW} } })`),
    [REQUIRE],
    '',
  ],
])('fails the attempt, and lets the preload report once, after %s', async (_name, job, flags, nodeOptions) => {
  expect(await run(job, flags, nodeOptions)).toEqual({ outcomes: [crashed, crashed], reports: 'boom boom' })
})

it.concurrent('completes a handler that returns after a rejection, and lets the preload report once', async () => {
  const expected = { outcomes: ['completed', 'completed'], reports: 'boom boom' }
  expect(await run(handlerWith(REJECT, 'resolve()'), [REQUIRE])).toEqual(expected)
})

it.concurrent.each([
  ['an exception', handlerWith(THROW, 'resolve()')],
  ['a rejection and then an exception', handlerWith(REJECT, `setImmediate(resolve); ${THROW}`)],
])('discards a result that follows %s', async (_name, job) => {
  expect((await run(job)).outcomes).toEqual([crashed, crashed])
})

/** Runs two jobs without retries in one slot. Only the first has the fault, and each returns the id of its member. */
const TWO_JOBS = `import { connect, defineJob, inThread, retry } from 'holdfast'
  const lines = []
  const ignore = () => {}
  const hf = await connect('memory:', { logger: { debug: ignore, info: ignore, error: ignore, warn: (_, fields) => lines.push(fields) } })
  const outcomes = await Promise.all(['thread', 'process'].map(async (isolation) => {
    const job = defineJob(isolation, { queue: isolation, retry: retry.none() })
    const jobs = [await hf.enqueue(job, true), await hf.enqueue(job, false)]
    await hf.runUntilEmpty({ concurrency: 1, handlers: [inThread(job, new URL('./job.mjs', import.meta.url), { isolation })] })
    const members = new Set(await Promise.all(jobs.map((each) => each.result())))
    const logged = jobs.map(({ id }) => lines.filter((line) => line.job_id === id).map(({ code, error }) => code + ' ' + error.message))
    return { members: members.size, logged }
  }))
  console.log(JSON.stringify(outcomes))
  await hf.close()`
/** Creates the file `sent-thread` or `sent-process` when the worker has sent the second job to a member. */
const NOTE_SECOND_RUN = `import { subscribe } from 'node:diagnostics_channel'
  import { writeFileSync } from 'node:fs'
  import { MessagePort } from 'node:worker_threads'
  function noteSecondRun(target, method, isRun, file) {
    const send = target[method]
    let runs = 0
    target[method] = function (...args) {
      const result = send.apply(this, args)
      if (isRun(args[0]) && ++runs === 2) writeFileSync(file, '')
      return result
    }
  }
  noteSecondRun(MessagePort.prototype, 'postMessage', (message) => Array.isArray(message?.task), 'sent-thread')
  subscribe('child_process', ({ process: child }) =>
    queueMicrotask(() => child.send && noteSecondRun(child, 'send', ({ type }) => type === 'run', 'sent-process')))
`
const MEMBER = 'const member = String(process.hrtime.bigint());'

it.concurrent("logs a rejection with the job's id, and gives the next job a new member", async () => {
  const job = `${MEMBER} export default async (isFaulty) => { if (isFaulty) ${REJECT}; await new Promise(setImmediate); return member }`
  const expected = { members: 2, logged: [['UNHANDLED_REJECTION boom'], []] }
  expect((await run(job, [IMPORT], '', TWO_JOBS)).outcomes).toEqual([expected, expected])
})

it.concurrent('gives the next job a new member if it was already sent when the rejection occurred', async () => {
  // The tick follows the promise callbacks that send the result, and precedes every message. After a `setImmediate`, a
  // member that has lost the CPU could receive the next job before the rejection.
  const late = `queueMicrotask(() => process.nextTick(() => { while (!existsSync(sent)); ${REJECT} }))`
  const job = `import { existsSync } from 'node:fs'
    import { isMainThread } from 'node:worker_threads'
    const sent = isMainThread ? 'sent-process' : 'sent-thread'
    ${MEMBER} export default (isFaulty) => { if (isFaulty) ${late}; return member }`
  expect((await run(job, [IMPORT], '', NOTE_SECOND_RUN + TWO_JOBS)).outcomes).toMatchObject([
    { members: 2 },
    { members: 2 },
  ])
})

it.concurrent('fails the attempt after an exception, and ends a process without waiting for the report', async () => {
  const job = `globalThis.reportMs = 500; ${handlerWith(THROW)}`
  expect(await run(job)).toEqual({ outcomes: [crashed, crashed], reports: 'boom' })
})

it.concurrent.each([
  ['the original', 'Object.getPrototypeOf(process).emit'],
  ['the current one', 'process.emit'],
])('fails the attempt if a package replaces process.emit, and calls %s', async (_name, saved) => {
  const job = `const emit = ${saved}; process.emit = (...args) => emit.apply(process, args); ${handlerWith(REJECT)}`
  expect(await run(job)).toEqual({ outcomes: [crashed, crashed], reports: 'boom boom' })
})

it.concurrent('kills a handler that blocks its event loop after the error', async () => {
  const block = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)'
  expect((await run(handlerWith(REJECT, block))).outcomes).toEqual([crashed, crashed])
})

it.concurrent.each([
  ['unhandledRejection', REJECT, 'completed'],
  ['uncaughtException', THROW, crashed],
])("keeps the effect of a handler module's listener for %s", async (event, fault, inProcess) => {
  const job = `process.on('${event}', report); ${handlerWith(fault, 'resolve()')}`
  expect((await run(job)).outcomes).toEqual(['completed', inProcess])
})

it.concurrent.each([
  ['with --unhandled-rejections=warn', handlerWith(REJECT, 'resolve()'), [IMPORT, '--unhandled-rejections=warn']],
  ['while the module loads', `${REJECT}; export default () => {}`, [IMPORT]],
])('continues after a rejection %s', async (_name, job, flags) => {
  expect((await run(job, flags)).outcomes).toEqual(['completed', 'completed'])
})

it.concurrent('fails only the attempt after an uncaught null', async () => {
  const died = expect.stringContaining('died')
  expect((await run(handlerWith('throw null'), [])).outcomes).toEqual([died, died])
})
