/** Tests which files can be handler modules, by file extension, package type, form of the path and location. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { PoolActor } from '#dist/src/actors/pool/pool-actor.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { inThread } from '#dist/src/definitions/handler.js'
import { parseIsolation } from '#dist/src/definitions/isolation.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { handlerUrl, output, recorder, task } from '../../../support/thread-pool.ts'

const folder = mkdtempSync(join(tmpdir(), 'holdfast # modules ü-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const ES = 'export default (n) => n + 1'
const COMMON = 'module.exports = (n) => n + 1'
const TYPED = 'export default (n: number): number => n + 1'
const COMMON_TYPED = 'module.exports = (n: number): number => n + 1'
const COMPILED = `Object.defineProperty(exports, '__esModule', { value: true }); exports.default = (n) => n + 1`

/** Each row has the package type, the file name and the source text. */
const JAVASCRIPT = [
  ...['module', 'commonjs', ''].flatMap((type) => [
    [type, 'es.mjs', ES],
    [type, 'common.cjs', COMMON],
    [type, 'compiled.cjs', COMPILED],
  ]),
  ['module', 'es.js', ES],
  ['', 'es.js', ES],
  ['commonjs', 'common.js', COMMON],
  ['', 'common.js', COMMON],
] as const
/** Files that Node loads with the other module system. */
const MISTAKEN = [
  ['module', 'common.js', COMMON, 'ReferenceError'],
  [
    'commonjs',
    'es.js',
    ES,
    "SyntaxError: Unexpected token 'export'; Node treats the file as CommonJS: run `npm pkg set",
  ],
] as const
const TYPESCRIPT = ['module', 'commonjs', ''].flatMap(
  (type) =>
    [
      type === 'commonjs' ? [type, 'common.ts', COMMON_TYPED] : [type, 'es.ts', TYPED],
      [type, 'es.mts', TYPED],
      [type, 'common.cts', COMMON_TYPED],
    ] as const,
)

function write([type = '', file = '', text = '']: readonly string[]): URL {
  const place = join(folder, `type ${type}`)
  mkdirSync(place, { recursive: true })
  writeFileSync(join(place, 'package.json'), JSON.stringify(type === '' ? {} : { type }))
  writeFileSync(join(place, file), text)
  return pathToFileURL(join(place, file))
}

describe.each(['thread', 'process'] as const)('a handler module in a %s', (kind) => {
  const isolation = parseIsolation({ isolation: kind }, 'inThread')
  const poolOf = (modules: readonly URL[]): PoolActor =>
    new PoolActor({
      threads: 1,
      timers: systemTimers,
      modules: modules.map((module) => inThread(defineJob('test'), module, { isolation: kind })),
    })

  async function outputs(modules: readonly URL[]): Promise<unknown[]> {
    const pool = poolOf(modules)
    await pool.start()
    const found: unknown[] = []
    for (const module of modules) {
      found.push(output(await pool.run(task(1, { module, isolation }), recorder().services).outcome))
    }
    await pool.stop()
    return found
  }

  it('can be ESM or CommonJS, with any extension and in a package of any type', async () => {
    expect(await outputs(JAVASCRIPT.map(write))).toEqual(JAVASCRIPT.map(() => 2))
  })

  it.each(MISTAKEN)(
    'fails to load in a package of type %s as %s with the source %s',
    async (type, file, text, problem) => {
      await expect(poolOf([write([type, file, text])]).start()).rejects.toMatchObject({
        code: 'HANDLER_MODULE_INVALID',
        message: expect.stringContaining(`type ${type}${sep}${file}: failed to load: ${problem}`),
      })
    },
  )

  it('can be CommonJS compiled from ES syntax, including setup()', async () => {
    expect(await outputs([handlerUrl('loading/common-js.cjs')])).toEqual(['made by setup'])
  })

  it('can be TypeScript if Node strips types, and is otherwise rejected with its path', async () => {
    const modules = TYPESCRIPT.map(write)
    if (Reflect.get(process.features, 'typescript') === 'strip') {
      expect(await outputs(modules)).toEqual(modules.map(() => 2))
      return
    }
    for (const module of modules) {
      await expect(poolOf([module]).start()).rejects.toMatchObject({
        code: 'HANDLER_MODULE_INVALID',
        message: expect.stringMatching(/\.[cm]?ts: failed to load: .*install tsx in the project, or build the module$/),
      })
    }
  })

  it('can be any TypeScript if the project has tsx, also under the name of its compiled file', async () => {
    const tsx = join(folder, 'type tsx/node_modules/tsx')
    mkdirSync(tsx, { recursive: true })
    writeFileSync(join(tsx, 'package.json'), '{"exports":{"./esm/api":{"import":"./api.mjs","require":"./api.cjs"}}}')
    writeFileSync(join(tsx, 'api.cjs'), '')
    writeFileSync(join(tsx, 'api.mjs'), 'export const tsImport = async (href) => ({ default: (n) => [n, href] })')
    const module = write(['tsx', 'enum.ts', 'enum One { a = 1 }; export default (n: number): number => n + One.a'])
    const imports = write([
      'tsx',
      'imports.ts',
      "import { one } from './one.js'; export default (n: number) => n + one",
    ])
    expect(await outputs([module, new URL('./enum.js', module), imports])).toEqual(
      [module, module, imports].map(({ href }) => [1, href]),
    )
  })
})

describe('the location of a handler module', () => {
  const url = write(['module', 'es.js', ES])
  const contract = defineJob('test')

  it('can be a URL relative to the calling file', () => {
    expect(inThread(contract, new URL('./es.js', url)).module.href).toBe(url.href)
    expect(inThread(contract, new URL(url.href)).module.href).toBe(url.href)
  })

  it('can be a URL string, or an absolute path from require.resolve', () => {
    expect(inThread(contract, url.href).module.href).toBe(url.href)
    expect(inThread(contract, createRequire(url).resolve('./es.js')).module.href).toBe(url.href)
  })

  it.each([
    // A relative path would resolve against the working directory, which is not what the caller means.
    ['a relative path', './es.js'],
    ['a relative path as a URL', 'file:./es.js'],
    ['the URL of a page', new URL('https://example.org/es.js')],
    ['nothing', undefined],
  ])('cannot be %s', (_what, module) => {
    expect(() => inThread(contract, module as never)).toThrow(
      expect.objectContaining({
        code: 'HANDLER_MODULE_INVALID',
        details: { field: 'module' },
        message: expect.stringMatching(
          /new URL\('\.\/handler\.js', import\.meta\.url\), .* require\.resolve\('\.\/handler\.js'\)/,
        ),
      }),
    )
  })
})
