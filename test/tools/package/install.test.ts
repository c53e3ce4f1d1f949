/**
 * Packs the package and installs it in an empty folder with the newest dependencies in range. Runs the first example
 * there, and checks the types under each TypeScript module resolution.
 */
import { execFile } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { beforeAll, describe, expect, it } from 'vitest'
import { certificates } from '../../../scripts/certificates.mjs'
import { temporaryFolder } from '../../support/cli.ts'
import { brokenLinks } from '../../support/docs/links.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
/** The current Node, plus Node 24 if `npm run test:node24` has installed it. */
const NODES = [process.execPath, join(ROOT, '.node24/runtime/node_modules/node/bin/node')].filter((path) =>
  existsSync(path),
)
const INSTALL = ['install', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error']
const OWN_COMPILER = join(ROOT, 'node_modules/typescript/bin/tsc')
/** The last TypeScript that resolves as Node 10 did. */
const OLD_COMPILER = ['typescript@5.9', '@types/node@20']

interface Packed {
  readonly filename: string
  readonly unpackedSize: number
  readonly files: readonly { readonly path: string }[]
}

const folder = temporaryFolder()
let tarball: string
let packed: Packed

const run = promisify(execFile)

/** The environment without the variables that npm sets for scripts. */
function environment(node: string): NodeJS.ProcessEnv {
  const own = Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_OPTIONS$|HOLDFAST_)/.test(name))
  return { ...Object.fromEntries(own), ...certificates, PATH: `${dirname(node)}${delimiter}${process.env.PATH}` }
}

beforeAll(async () => {
  // Scripts are skipped because the package is already built.
  const pack = ['pack', '--ignore-scripts', '--json', '--pack-destination', folder]
  const { stdout } = await run('npm', pack, { cwd: ROOT, env: environment(process.execPath), maxBuffer: 2 ** 24 })
  // Depending on its version, npm prints an array or an object with one entry per package.
  packed = Object.values(JSON.parse(stdout))[0] as Packed
  tarball = join(folder, packed.filename)
})

const packedPaths = (pattern: RegExp): string[] =>
  packed.files.map(({ path }) => path).filter((path) => pattern.test(path))

it('omits the files that only maintainers use', () => {
  expect(packedPaths(/^(test|bench|scripts|docs\/internals)\/|^dist\/src\/lua\/loader\.(js|d\.ts)$/)).toEqual([])
})

it('packs every module of the CommonJS copy', () => {
  const directory = 'dist/cjs'
  const built = readdirSync(join(ROOT, directory)).filter((name) => name.endsWith('.cjs'))
  expect(packedPaths(new RegExp(`^${directory}/`)).sort()).toEqual(built.map((name) => `${directory}/${name}`).sort())
})

it('unpacks to at most 16 MB, without TypeScript sources and source maps', () => {
  expect(packedPaths(/^(src|workers)\/|\.map$/)).toEqual([])
  expect(packed.unpackedSize).toBeLessThanOrEqual(16_000_000)
})

it.each([
  ['JavaScript', 'parseJobType(type)'],
  ['SQL', '\n-- name: job_claim'],
  ['Lua', "\nlocal time = redis.call('TIME')"],
])('packs %s that can be searched, in both builds', (_, text) => {
  const filesWithText = (paths: readonly string[]): string[] =>
    paths.filter((path) => readFileSync(join(ROOT, path), 'utf8').includes(text))
  for (const pattern of [/^dist\/.*\.js$/, /^dist\/.*\.cjs$/])
    expect(filesWithText(packedPaths(pattern)), String(pattern)).not.toEqual([])
})

async function install(node: string, packages: readonly string[]): Promise<string> {
  const project = join(folder, `project-${NODES.indexOf(node)}`)
  mkdirSync(project)
  writeFileSync(join(project, 'package.json'), '{"name":"app","version":"1.0.0"}')
  await run('npm', [...INSTALL, tarball, ...packages], { cwd: project, env: environment(node) })
  return project
}

/** Compiling version 12 takes minutes, so the test reuses the project's identical build. */
function buildDriver(project: string): void {
  const own = dirname(createRequire(import.meta.url).resolve('better-sqlite3/package.json'))
  const installed = join(project, 'node_modules/better-sqlite3')
  if (!existsSync(join(installed, 'prebuilds')))
    cpSync(join(own, 'build'), join(installed, 'build'), { recursive: true })
}

describe.each(NODES)('installed by %s', (node) => {
  let project: string
  beforeAll(async () => {
    project = await install(node, OLD_COMPILER)
    buildDriver(project)
  })

  it('runs the first example and the CLI', async () => {
    const options = { cwd: project, env: environment(node) }
    cpSync(join(project, 'node_modules/holdfast/examples/quickstart.mjs'), join(project, 'quickstart.mjs'))
    const { stdout, stderr } = await run(node, ['quickstart.mjs'], options)
    expect({ stderr, stdout }).toEqual({ stderr: '', stdout: expect.stringContaining('1 completed') })
    const { stdout: version } = await run('npx', ['--no-install', 'holdfast', '--version'], options)
    expect(version).toMatch(/\d+\.\d+\.\d+/)
  })

  it('has no broken relative link', () => {
    const installed = join(project, 'node_modules/holdfast')
    const pages = packedPaths(/\.md$/)
    expect(pages).toContain('docs/guides/tutorial.md')
    expect(
      brokenLinks(
        installed,
        pages.map((page) => join(installed, page)),
      ),
    ).toEqual([])
  })

  it('names functions in stack traces', async () => {
    const source = `import('holdfast').then(({ defineJob }) => defineJob('')).catch(({ stack }) => console.log(stack))`
    const { stdout } = await run(node, ['-e', source], { cwd: project, env: environment(node) })
    expect(stdout).toMatch(/at parseJobType .*\n +at defineJob /)
  })

  it('runs the demo, whose threads load their modules by path', async () => {
    const demo = ['--no-install', 'holdfast', 'demo', 'node_modules/holdfast/examples/monitoring']
    const { stdout } = await run('npx', demo, { cwd: project, env: environment(node) })
    expect(stdout).toContain('4 of 4 files digested')
  })

  it('serves the dashboard, exports each framework adapter, and runs a rehearsal', async () => {
    const names = ['express', 'fastify', 'hono', 'koa', 'nest', 'node']
    const source = [
      `import { createServer } from 'node:http'`,
      `import { connect, defineJob, handle } from 'holdfast'`,
      `import { callbackHandler } from 'holdfast/callbacks'`,
      `import { rehearse } from 'holdfast/testing'`,
      ...names.map((name) => `import { dashboard as ${name} } from 'holdfast/${name}'`),
      `const all: readonly { readonly name: string }[] = [${names.join(', ')}]`,
      `async function show(): Promise<void> {`,
      `  const callbacks = { baseUrl: 'https://example.com', secret: '0123456789abcdef'.repeat(2) }`,
      `  const hf = await connect('memory:', { callbacks })`,
      `  const { status } = await callbackHandler(hf)(new Request(callbacks.baseUrl))`,
      `  if (status !== 403) throw new Error('status: ' + status)`,
      `  const { runs } = await rehearse(handle(defineJob('nap'), (_, ctx) => ctx.sleep('nap', '1d')), 1)`,
      `  if (runs !== 2) throw new Error('runs: ' + runs)`,
      `  const server = createServer(node(hf, { authorize: (_, { headers }) => (headers.cookie === 'a=1' ? 'act' : null) }))`,
      `  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))`,
      `  const address = server.address()`,
      `  const port = typeof address === 'object' ? address?.port : 0`,
      `  const page = await fetch('http://127.0.0.1:' + port, { headers: { cookie: 'a=1' } })`,
      `  console.log(all.length, page.status, (await page.text()).includes('<base href="/">'))`,
      `  server.close()`,
      `  await hf.close()`,
      `}`,
      `void show()`,
    ].join('\n')
    writeFileSync(join(project, 'board.cts'), source)
    writeFileSync(join(project, 'board.mts'), source)
    const options = [
      '--strict',
      '--exactOptionalPropertyTypes',
      '--target',
      'es2022',
      '--types',
      'node',
      '--module',
      'nodenext',
    ]
    await run(node, [OWN_COMPILER, ...options, 'board.cts', 'board.mts'], { cwd: project }).catch(
      ({ stdout }: { stdout: string }) => Promise.reject(new Error(stdout)),
    )
    for (const file of ['board.cjs', 'board.mjs']) {
      const { stdout } = await run(node, [file], { cwd: project, env: environment(node) })
      expect(stdout).toBe('6 200 true\n')
    }
  })

  it('runs a Python model, in both module formats and with the CommonJS copy', async () => {
    const source = `import { resolve } from 'node:path'
      import { connect, defineJob } from 'holdfast'
      import { inPython } from 'holdfast/python'
      const double = defineJob<number, number>('double')
      void connect('memory:').then(async (hf) => {
        await hf.worker({ handlers: [inPython(double, resolve('model.py'), { concurrency: 1 })] })
        console.log(await (await hf.enqueue(double, 21)).result())
        await hf.close()
      })`
    writeFileSync(join(project, 'model.py'), 'def load(): return 2\ndef predict(factor, n): return factor * n\n')
    for (const file of ['model.cts', 'model.mts']) writeFileSync(join(project, file), source)
    const flags = '--strict --skipLibCheck --target es2022 --types node --module nodenext'.split(' ')
    const options = { cwd: project, env: environment(node) }
    await run(node, [OWN_COMPILER, ...flags, 'model.cts', 'model.mts'], options)
    for (const args of [['model.mjs'], ['model.cjs'], ['--no-experimental-require-module', 'model.cjs']])
      expect((await run(node, args, options)).stdout).toBe('42\n')
  })

  it('infers the types of an XState machine and runs it, in both module formats', async () => {
    const source = `import { connect } from 'holdfast'
      import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
      import { setup } from 'xstate'
      const types = { events: {} as { type: 'OPEN' } }
      const door = defineMachine('door', setup({ types }).createMachine({ initial: 'shut', states: { shut: {} } }))
      void connect('memory:').then(async (hf) => {
        const actor = durableActor(hf, door, 'front')
        await actor.start()
        // @ts-expect-error
        await actor.send({ type: 'KICK' })
        await hf.runUntilEmpty({ handlers: [handleMachine(door)] })
        console.log((await actor.getSnapshot())?.value)
        await hf.close()
      })`
    for (const file of ['door.cts', 'door.mts']) writeFileSync(join(project, file), source)
    const flags = '--strict --skipLibCheck --target es2022 --types node --module nodenext'.split(' ')
    const options = { cwd: project, env: environment(node) }
    const compiled = await run(node, [OWN_COMPILER, ...flags, 'door.cts', 'door.mts'], options).catch((error) => error)
    expect(compiled.stdout).toBe('')
    for (const file of ['door.cjs', 'door.mjs']) expect((await run(node, [file], options)).stdout).toBe('shut\n')
  })

  it('has its types and runs in a CommonJS project', async () => {
    const source = [
      `import { connect, type Holdfast, HoldfastError } from 'holdfast'`,
      `const opened: Promise<Holdfast> = connect('memory:')`,
      `opened.then((hf) => hf.close()).then(() => console.log(new HoldfastError('INTERNAL', 'told').message))`,
      // Unresolved types would be `any`, which would accept this line.
      '// @ts-expect-error',
      `export const wrong = (hf: Holdfast): number => hf.close()`,
    ].join('\n')
    for (const file of ['app.ts', 'app.mts']) writeFileSync(join(project, file), source)
    const compile = (file: string, module: string, resolution: string, compiler = OWN_COMPILER): Promise<unknown> => {
      // One run also checks imported library types, under the strictest settings.
      const checks = resolution === 'nodenext' ? '--exactOptionalPropertyTypes' : '--skipLibCheck'
      const options = ['--strict', checks, '--target', 'es2022', '--types', 'node', '--outDir', resolution]
      const modes = ['--module', module, '--moduleResolution', resolution]
      return run(node, [compiler, ...options, ...modes, file], { cwd: project }).catch(
        ({ stdout }: { stdout: string }) => Promise.reject(new Error(`${resolution}, ${file}: ${stdout}`)),
      )
    }
    await Promise.all([
      compile('app.ts', 'commonjs', 'node10', join(project, 'node_modules/typescript/bin/tsc')),
      compile('app.ts', 'node16', 'node16'),
      compile('app.mts', 'nodenext', 'nodenext'),
      compile('app.ts', 'preserve', 'bundler'),
    ])
    const { stdout } = await run(node, [join('node10', 'app.js')], { cwd: project, env: environment(node) })
    expect(stdout).toBe('told\n')
    // The timeout allows for four compiler runs on a busy machine.
  })
})
