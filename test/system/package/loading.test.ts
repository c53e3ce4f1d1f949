/** Tests which code a process loads, and that loading it late changes no behaviour. Each test needs a new process. */
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { expect, test } from 'vitest'
import { startNode, temporaryFolder } from '../../support/cli.ts'

const folder = temporaryFolder()
const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

const PRELUDE = `
  import { connect, defineJob, handle, jobMachine } from 'holdfast'
  const hf = await connect('memory:')
  const job = defineJob('mail')
  const print = (value) => console.log(JSON.stringify(value))`

async function run(script: string): Promise<{ readonly printed: unknown; readonly stderr: string }> {
  const args = ['--input-type=module', '--eval', `${PRELUDE}\n${script}\nawait hf.close()`]
  const env = { HOLDFAST_LOG: 'warn', NODE_OPTIONS: '' }
  const { code, stdout, stderr } = await startNode(args, { cwd: ROOT, env }).ended
  expect(code, stderr).toBe(0)
  return { printed: JSON.parse(stdout), stderr }
}

test('a producer loads neither the worker nor its libraries, and hf.worker() loads them before it returns', async () => {
  const { printed } = await run(String.raw`
    import { Session } from 'node:inspector'
    const urls = []
    const session = new Session()
    session.connect()
    session.on('Debugger.scriptParsed', ({ params }) => urls.push(params.url))
    session.post('Debugger.enable')
    const nameOf = (url) => url.match(/(?<=node_modules\/)[^/]+|worker-code(?=\.part)/g)?.at(-1) ?? []
    const loaded = () => [...new Set(urls.flatMap(nameOf))].sort()
    await hf.enqueue(job, 1)
    const producer = loaded()
    const starting = hf.worker({ handlers: [handle(job, () => 1)] })
    print({ producer, worker: loaded() })
    session.disconnect()
    await starting`)
  expect(printed).toEqual({
    producer: ['croner', 'msgpackr', 'tinyqueue'],
    worker: expect.arrayContaining(['pino', 'worker-code', 'xstate']),
  })
})

test('without connect(), the worker loads synchronously even with a preload, because virtual time cannot wait', async () => {
  const script = `
    import { requireWorkerCode } from '#dist/src/load-worker.js'
    console.log(typeof requireWorkerCode()?.Runtime)`
  const args = ['--require=node:os', '--input-type=module', '--eval', script]
  const { stdout, stderr } = await startNode(args, { cwd: ROOT }).ended
  expect(stdout.trim(), stderr).toBe('function')
})

test('the first warning of a producer has the same fields if pino cannot be loaded', async () => {
  const { stderr } = await run(`
    import Module from 'node:module'
    import { defaultLogger } from '#dist/src/core/telemetry.js'
    const load = Module.prototype.require
    Module.prototype.require = () => { throw new Error('deleted') }
    defaultLogger().info({}, 'below the level')
    defaultLogger().warn({ code: 'SLOW' }, 'slow')
    Module.prototype.require = load
    defaultLogger().warn({ code: 'SLOW' }, 'slow')
    print(null)`)
  const [withoutPino, ...others] = (stderr.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line))
  expect(others).toEqual([{ ...withoutPino, msg: 'slow', time: expect.any(Number) }])
})

test('jobMachine is an ordinary XState machine from its first use', async () => {
  const { printed } = await run(`
    import { inspect } from 'node:util'
    import { createActor, StateMachine } from 'xstate'
    print([
      inspect(jobMachine).includes("id: 'job'"),
      jobMachine instanceof StateMachine,
      createActor(jobMachine).getSnapshot().machine === jobMachine,
      jobMachine.states.queued.machine === jobMachine,
    ])`)
  expect(printed).toEqual([true, true, true, true])
})

test('an ES module bundle without `require` runs a worker if the libraries are external', async () => {
  const contents = `${PRELUDE}
    await hf.worker({ handlers: [handle(job, () => jobMachine.id)] })
    print(await (await hf.enqueue(job, 1)).result())
    await hf.close()`
  const outfile = join(folder, 'app.mjs')
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction')
  await build({
    stdin: { contents, resolveDir: ROOT },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['pino', 'xstate', 'ioredis', 'pg', 'prom-client'],
  })
  const { stdout, stderr } = await startNode([outfile], { cwd: folder }).ended
  expect(stdout, stderr).toBe('"job"\n')
})

test('a bundle with only definitions and errors omits the client', async () => {
  const stdin = { contents: "export { defineJob, handle, PermanentError } from 'holdfast'", resolveDir: ROOT }
  const { outputFiles } = await build({
    stdin,
    bundle: true,
    minify: true,
    platform: 'node',
    format: 'esm',
    write: false,
  })
  expect(outputFiles[0]?.text.length).toBeLessThan(200_000)
})
