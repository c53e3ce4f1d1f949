/** Tests the flags that handlers inherit. `system/runtimes/parity.suite.ts` covers more preloads, and real loaders. */
import { execFile } from 'node:child_process'
import { mkdtempSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { connect, defineJob, inThread } from 'holdfast'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { type Files, mainModule, writeFiles } from '../../support/flags-app.ts'

const cwd = temporaryFolder()
const handlerWith = (execArgv: unknown) =>
  inThread(defineJob('test'), join(cwd, 'job.js'), { execArgv: execArgv as string[] })

beforeAll(() => {
  writeFiles(cwd, {
    'package.json': { type: 'module' },
    'node_modules/shared/package.json': { exports: { development: './source.js', default: './built.js' } },
    'node_modules/shared/source.js': `module.exports = 'source'`,
    'agent.js': `globalThis.agent = 'agent'; process.on('message', () => {})`,
    'once.js': `if (process.env.STARTED) throw new Error('main thread only'); process.env.STARTED = 1`,
    'job.js': `import shared from 'shared'; export default () => shared + ' ' + globalThis.agent`,
    'main.js': `process.chdir('..'); ${mainModule()}`,
  })
  symlinkSync(fileURLToPath(new URL('../../..', import.meta.url)), join(cwd, 'node_modules/holdfast'), 'junction')
})

it('handlers inherit conditions and preloads, and skip a preload that fails outside the main thread', async () => {
  const args = ['--expose-gc', '-C', 'development', '--import', './agent.js', '--import=./once.js', 'main.js']
  const env = { ...process.env, HOLDFAST_LOG: 'warn' }
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd, env })
  expect(stdout).toContain('results: source agent,source agent')
  expect(stdout + stderr).toMatch(/NODE_FLAGS_SKIPPED.*once\.js.*main thread only/)
})

/** Runs `main.js` in a new folder. Returns its output, even if it fails. */
async function runWithPreload(files: Files): Promise<string> {
  const folder = mkdtempSync(join(cwd, 'app-'))
  writeFiles(folder, { 'main.js': mainModule(), 'preload.js': `globalThis.agent = 'agent'`, ...files })
  const args = ['--import=./preload.js', 'main.js']
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { cwd: folder }).catch((error) => error)
  return stdout + stderr
}

it('does not repeat a load that exceeds setupTimeout', async () => {
  const output = await runWithPreload({
    'main.js': `process.on('worker', () => console.log('new thread')); ${mainModule({ setupTimeout: 1 })}`,
    'job.js': 'await new Promise(() => setInterval(() => {}, 1000))',
  })
  expect(output).toContain('it did not load within 1 ms')
  expect(output.match(/new thread/g)).toHaveLength(1)
})

it('keeps a preload after a load that fails once', async () => {
  const job = `import { mkdirSync } from 'node:fs'
    if (mkdirSync(process.send ? 'process' : 'thread', { recursive: true })) throw new Error('first load')
    export default () => globalThis.agent`
  expect(await runWithPreload({ 'job.js': job })).toContain('results: agent,agent')
})

it('does not let a preload undo the env option', async () => {
  const output = await runWithPreload({
    'main.js': mainModule().replace('{ isolation,', `{ isolation, env: { GPU: 'option', SECRET: undefined },`),
    'preload.js': `process.env.GPU = process.env.SECRET = 'preload'`,
    'job.js': `export default () => process.env.GPU + ' ' + process.env.SECRET`,
  })
  expect(output).toContain('results: option undefined,option undefined')
})

it("does not blame a preload for a handler's port conflict", async () => {
  const job = `import { createServer } from 'node:net'
    export default () => new Promise(() => {
      const first = createServer().listen(0, '127.0.0.1', () => createServer().listen(first.address().port, '127.0.0.1'))
    })`
  expect(await runWithPreload({ 'job.js': job })).toContain('thread died: listen EADDRINUSE')
})

it.each([['--expose-gc'], [[1]], [['script.js']], [['--import=a', 'b']]])('rejects the execArgv %j', (execArgv) => {
  expect(() => handlerWith(execArgv)).toThrow(/execArgv: expected an array of Node flags/)
})

it('names a flag in execArgv that a thread does not accept', async () => {
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  await expect(hf.worker({ handlers: [handlerWith(['--title=job'])] })).rejects.toThrow(/does not accept --title=job/)
})
