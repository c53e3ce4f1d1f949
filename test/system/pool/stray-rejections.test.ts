/** Tests errors of steps that end in a promise without a handler. Vitest listens for those, so each test starts a process. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, symlinkSync } from 'node:fs'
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

const MAIN = `import { connect, defineJob, handle, inThread, retry } from 'holdfast'
  import run from './job.mjs'
  const hf = await connect('memory:')
  const outcomes = []
  for (const isolation of process.argv.slice(2)) for (const workflow of [false, true]) {
    const job = defineJob('job', { workflow, retry: retry.none() })
    const { id } = await hf.enqueue(job, null)
    const handler = isolation === 'inline' ? handle(job, run) : inThread(job, new URL('./job.mjs', import.meta.url), { isolation })
    await hf.runUntilEmpty({ concurrency: 1, handlers: [handler] })
    const { output, lastFailure } = await hf.get(id)
    outcomes.push(lastFailure?.code ?? output)
  }
  console.log(JSON.stringify([...new Set(outcomes)]))
  await hf.close()`

/** `branch()` rejects after I/O in its `finally`, and `reported` resolves when Node has reported that. */
const handlerWith = (body: string, call: string): string => `import { setImmediate } from 'node:timers/promises'
  import { PermanentError } from 'holdfast'
  export default async (_, ctx) => {
    let onEnded
    const reported = new Promise((resolve) => { onEnded = resolve }).then(() => setImmediate())
    const branch = async () => {
      try { await ${call} } finally { await setImmediate(); onEnded() }
    }
    ${body}
  }`

const STEP = `ctx.step('mail', () => { throw new PermanentError('bounced') })`
const EVERYWHERE = ['inline', 'thread', 'process']

/** Returns the distinct outcomes of the job in each place, with and without the workflow option. */
async function run(body: string, places = EVERYWHERE, call = STEP, flags: string[] = []): Promise<unknown> {
  const cwd = mkdtempSync(join(root, 'app-'))
  writeFiles(cwd, { 'main.mjs': MAIN, 'job.mjs': handlerWith(body, call) })
  const { stdout } = await promisify(execFile)(process.execPath, [...flags, 'main.mjs', ...places], { cwd })
  return JSON.parse(stdout)
}

// Guarantees: M21.
it.each([
  ['step', STEP],
  ['wait', `ctx.sleep('rest', 'no duration')`],
])('fails the job, and not the worker, if a %s fails in a callback of forEach', async (_, call) => {
  expect(await run('[1].forEach(branch); await reported', EVERYWHERE, call)).toEqual(['BAD_STEP'])
})

it('survives a step that fails after its handler has thrown', async () => {
  const call = `ctx.step('mail', async () => { await setImmediate(); throw new Error('bounced') })`
  const body = `[1].forEach(branch); await setImmediate(); throw new PermanentError('own', { code: 'OWN' })`
  expect(await run(body, ['inline'], call)).toEqual(['OWN'])
})

it('completes if the handler catches the error of the branch later', async () => {
  const body = `const sent = branch(); await reported; try { await sent } catch { return 'caught' }`
  expect(await run(body)).toEqual(['caught'])
})

it('fails the job instead of suspending it, because the next run could miss the failure', async () => {
  expect(await run(`[1].forEach(branch); await reported; await ctx.sleep('rest', '1h')`)).toEqual(['BAD_STEP'])
})

it('suspends the job once the handler has caught the error of the branch', async () => {
  const body = `const sent = branch(); await reported; await sent.catch(() => {}); await ctx.sleep('rest', '1h')`
  expect(await run(body)).toEqual([null])
})

it('wraps process.emit once for all copies of the package', async () => {
  const body = `const copy = (await import('../node_modules/holdfast/dist/cjs/index.cjs')).default
    await branch().catch(() => {})
    const { emit } = process
    const [hf, job] = [await copy.connect('memory:'), copy.defineJob('other')]
    const fail = () => { throw new copy.PermanentError('bounced') }
    await hf.enqueue(job, null)
    const ran = await hf.runUntilEmpty({ handlers: [copy.handle(job, (_, other) => other.step('mail', fail))] })
    await hf.close()
    return ran === 1 && copy.PermanentError !== PermanentError && process.emit === emit`
  expect(await run(body, ['inline'])).toEqual([true])
})

it("fails the job, and tells the application's listener", async () => {
  const body = `const heard = new Promise((resolve) => process.once('unhandledRejection', resolve)); branch(); await heard`
  expect(await run(body)).toEqual(['BAD_STEP'])
})

it('fails the job in the same way if Sentry is preloaded', async () => {
  const flags = [`--import=${new URL('../../support/sentry.mjs', import.meta.url)}`]
  expect(await run('[1].forEach(branch); await reported', EVERYWHERE, STEP, flags)).toEqual(['BAD_STEP'])
})

it('completes if the handler catches the error later, behind several wrappers of process.emit', async () => {
  const body = `await ctx.step('first', () => { throw new PermanentError('bounced') }).catch(() => {})
    const { emit } = process
    process.emit = (...args) => emit.apply(process, args)
    const sent = branch(); await reported; try { await sent } catch { return 'caught' }`
  expect(await run(body, ['inline'])).toEqual(['caught'])
})

it.each([
  ['beside the error of a step', `branch(); await reported; Promise.reject(new Error('unrelated'))`],
  ['in a branch of ctx.race', `(async () => { await ctx.race([() => Promise.reject(new Error('unrelated'))]) })()`],
])("still ends the process after the application's own rejection %s", async (_, fault) => {
  await expect(run(`${fault}; await setImmediate()`, ['inline'])).rejects.toThrow('Error: unrelated')
})
