/** Checks with the packed package that a handler behaves the same inline, in a thread and in a process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../support/event.ts'
import { type Files, mainModule, writeFiles } from '../../support/flags-app.ts'
import { type Dialect, inFolder, parityApp, SHARED_PACKAGE } from './parity-app.ts'
import { createToolProject, pack, run, succeed } from './projects.ts'

let tarball: string
let project: string
beforeAll(async () => {
  tarball = await pack()
  project = await createToolProject(tarball)
})

const node24 = (): string => join(project, 'node_modules/node24/bin/node')
const TSX = '../node_modules/tsx/dist/cli.mjs'
const TS_NODE = '../node_modules/ts-node/dist/bin.js'
const FLAGS = ['--conditions=development', '--require', './agent.cjs']
const PLAIN: Dialect = { extension: 'js', specifier: './*.js' }
const ALIASED: Dialect = { extension: 'ts', specifier: '@/*' }
const COMMON_JS: Dialect = { extension: 'ts', specifier: './*', isCommonJs: true }

function createApp(files: Files): string {
  const folder = mkdtempSync(join(project, 'app-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  writeFiles(folder, { 'package.json': { type: 'module' }, ...files })
  return folder
}

const createParityApp = (dialect: Dialect): string =>
  createApp({ ...parityApp(dialect), ...inFolder('node_modules/shared', SHARED_PACKAGE) })

async function outputOf(node: string, args: readonly string[], folder: string): Promise<string> {
  const { code, stdout, stderr } = await run(node, args, folder, { HOLDFAST_LOG: 'warn' })
  expect(code, stdout + stderr).toBe(0)
  return stdout + stderr
}

async function expectParity(node: string, args: readonly string[], folder: string): Promise<void> {
  const output = await outputOf(node, args, folder)
  const seen = JSON.parse(readFileSync(join(folder, 'seen.json'), 'utf8'))
  expect(output).not.toContain('NODE_FLAGS_SKIPPED')
  expect(seen.inline).toMatchObject({ modules: ['source', 'eager', 'lazy'], agent: 'agent', line: '4' })
  for (const place of ['inline', 'thread', 'process']) {
    expect(seen[place], place).toEqual(seen.inline)
    for (const stream of ['stdout', 'stderr']) expect(output).toContain(`${stream} of ${place}\n`)
  }
}

/** Returns a function that reads the output so far. */
function start(node: string, args: readonly string[], cwd: string): () => string {
  const child = spawn(node, args, { cwd })
  const exited = once(child, 'exit')
  let output = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      output += chunk
    })
  onTestFinished(async () => {
    child.kill()
    await exited
  })
  return () => output
}

/** The first copy takes a free port, which is a fixed port for the others. */
const LISTEN = `const listen = () => new Promise((resolve) => {
  const server = process.getBuiltinModule('net').createServer().unref()
  server.listen(process.env.TAKEN ?? 0, '127.0.0.1', () => resolve(process.env.TAKEN = server.address().port))
})`
/** Runs `action` in a handler thread or process while its job is running. */
const duringJob = (action: string): string => `globalThis.duringJob = () => new Promise((resolve) => {
  process.once('warning', resolve)
  setImmediate(() => { ${action} })
})`
const PRELOADS = {
  'listens on a fixed port': `${LISTEN}; await listen()`,
  'listens on a fixed port later': `${LISTEN}; if (!process.env.TAKEN) await listen(); ${duringJob('listen()')}`,
  'throws later': duringJob(`throw new Error('late')`),
  'keeps a timer': `const timer = setInterval(() => {}, 1000); if (process.argv[1].endsWith('main.js')) timer.unref()`,
  'throws in a thread': `process.chdir('.')`,
  'exits on a signal': `process.on('SIGTERM', () => process.exit()); globalThis.duringJob = () => process.emit('SIGTERM')`,
  'starts a thread': `import { isMainThread, Worker } from 'node:worker_threads'
    if (isMainThread) new Worker(new URL(import.meta.url))`,
  'starts the worker': `import './main.js'`,
}
const SMALL_APP = {
  'main.js': mainModule(),
  'job.js': `export default async () => { await globalThis.duringJob?.(); return globalThis.agent ?? 'none' }`,
  'agent.cjs': `globalThis.agent = 'agent'`,
}

describe.each([
  [process.version, () => process.execPath],
  ['24', node24],
])('Node %s', (_, node) => {
  it.each<[string, Dialect, string[]]>([
    ['plain Node', PLAIN, [...FLAGS, 'main.js']],
    ['tsx', ALIASED, [TSX, ...FLAGS, 'main.ts']],
    ['tsx with CommonJS', { ...ALIASED, isCommonJs: true }, [TSX, ...FLAGS, 'main.ts']],
    ['--import tsx', ALIASED, ['--import', 'tsx', ...FLAGS, 'main.ts']],
    ['ts-node', COMMON_JS, ['-C', 'development', TS_NODE, '-T', '-r', './agent.cjs', 'main.ts']],
    ['ts-node/register', COMMON_JS, ['-r', 'ts-node/register/transpile-only', ...FLAGS, 'main.ts']],
    ['Vitest', { ...PLAIN, extension: 'ts' }, ['../node_modules/vitest/vitest.mjs', 'run']],
  ])('has parity under %s', (_, dialect, args) => expectParity(node(), args, createParityApp(dialect)))

  it.each(Object.entries(PRELOADS))('runs with a preload that %s', async (_, source) => {
    const folder = createApp({ ...SMALL_APP, 'preload.js': source })
    const output = await outputOf(node(), [...FLAGS, '--import', './preload.js', 'main.js'], folder)
    expect(output.match(/results: .*/g)).toEqual(['results: agent,agent'])
  })

  it.each([
    [['--input-type', 'module', '--eval', `import './main.js'`]],
    [['-p', `void import('./main.js')`]],
    [['--test', 'main.js']],
    [['--expose-gc', '--title=app', '--stack-trace-limit=50', '--max-old-space-size=200', 'main.js']],
  ])('runs with the arguments %j', async (args) => {
    expect(await outputOf(node(), [...FLAGS, ...args], createApp(SMALL_APP))).toContain('results: agent,agent')
  })

  it('replaces the inherited flags with execArgv', async () => {
    const main = mainModule({ execArgv: ['-r', './other.cjs'] })
    const folder = createApp({ ...SMALL_APP, 'main.js': main, 'other.cjs': `globalThis.agent ??= 'other'` })
    expect(await outputOf(node(), [...FLAGS, 'main.js'], folder)).toContain('results: other,other')
  })

  it.each([
    ['node --watch', 'js', ['--watch']],
    ['tsx watch', 'ts', [TSX, 'watch']],
  ])('reloads handlers and their imports under %s', async (_, extension, args) => {
    const sources = (word: string): [string, string][] =>
      ['thread', 'process'].flatMap((kind): [string, string][] => [
        [`${kind}-part`, `export default '${word} ${kind}-part;'`],
        [kind, `import part from './${kind}-part.js'; export default () => part + '${word} ${kind};'`],
      ])
    const folder = createApp({ 'main.js': mainModule().replace(`'./job.js'`, `isolation + '.${extension}'`) })
    const save = (name: string, source: string): void => writeFiles(folder, { [`${name}.${extension}`]: source })
    for (const [name, source] of sources('old')) save(name, source)
    const output = start(node(), [...args, 'main.js'], folder)
    await eventually(() => output().includes('old process;'), 'the first run')
    for (const [name, source] of sources('new')) {
      let checks = 0
      const from = output().length
      await eventually(() => {
        // The watcher may not know the file yet. It waits for a pause between saves.
        if (checks++ % 200 === 0 && !/Restarting|Rerunning/.test(output().slice(from))) save(name, source)
        return output().includes(`new ${name};`)
      }, `the new code of ${name}`)
    }
  })

  it('stops at a breakpoint in a process under --inspect-brk', async () => {
    const folder = createApp({
      ...SMALL_APP,
      'job.js': `export default async function job() {
        while (process.send && !globalThis.wasHit) { debugger; await new Promise(setImmediate) }
        return globalThis.wasHit ?? false
      }`,
      'debugger.js': `const socket = new WebSocket(process.argv[2])
        const send = (id, method, params) => socket.send(JSON.stringify({ id, method, params }))
        socket.onopen = () => { send(1, 'Debugger.enable'); send(2, 'Runtime.runIfWaitingForDebugger') }
        socket.onmessage = ({ data }) => {
          const { id, method } = JSON.parse(data)
          if (method === 'Debugger.paused') send(3, 'Runtime.evaluate', { expression: 'globalThis.wasHit = true' })
          if (id === 3) process.exit()
        }`,
    })
    const output = start(node(), ['--inspect-brk=127.0.0.1:0', 'main.js'], folder)
    for (const index of [0, 1]) {
      const address = (): string => [...new Set(output().match(/ws:\S+(?=\n)/g))][index] ?? ''
      await eventually(() => address() !== '', 'an inspector listens')
      await succeed(node24(), ['debugger.js', address()], folder)
    }
    await eventually(() => output().includes('results: false,true'), 'the breakpoint is hit')
  })
})

it("has parity under Node 24's type stripping", () =>
  expectParity(node24(), [...FLAGS, 'main.ts'], createParityApp({ extension: 'ts', specifier: './*.ts' })))

it('has parity in a pnpm workspace', async () => {
  const dependencies = { holdfast: `file:${tarball}`, shared: 'workspace:*', tsx: '4' }
  const folder = createApp({
    'pnpm-workspace.yaml': 'packages: [app, shared]',
    ...inFolder('app', { ...parityApp(ALIASED), 'package.json': { type: 'module', dependencies } }),
    ...inFolder('shared', SHARED_PACKAGE),
  })
  await succeed(node24(), ['../node_modules/pnpm/bin/pnpm.cjs', 'install', '--ignore-scripts'], folder)
  await expectParity(node24(), ['node_modules/tsx/dist/cli.mjs', ...FLAGS, 'main.ts'], join(folder, 'app'))
})
