/** Which files a handler module may be: by their ending, by the kind of their package, by how they are named, wherever they lie. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { PoolActor } from '#dist/src/actors/pool/pool-actor.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { parseIsolation } from '#dist/src/definitions/isolation.js'
import { defineJob, inThread } from '#dist/src/definitions/job-definition.js'
import { handlerUrl, output, recorder, task } from '../support/thread-pool.ts'

const folder = mkdtempSync(join(tmpdir(), 'holdfast # modules ü-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const ES = 'export default (n) => n + 1'
const COMMON = 'module.exports = (n) => n + 1'
const TYPED = 'export default (n: number): number => n + 1'
const COMMON_TYPED = 'module.exports = (n: number): number => n + 1'
const COMPILED = `Object.defineProperty(exports, '__esModule', { value: true }); exports.default = (n) => n + 1`

/** The kind of the package, the file, its text. */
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
/** What Node itself takes for the other kind. */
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

  it('C129 is ES or CommonJS, by whatever ending and in a package of whatever type', async () => {
    expect(await outputs(JAVASCRIPT.map(write))).toEqual(JAVASCRIPT.map(() => 2))
  })

  it.each(MISTAKEN)('C129 in a package of type %s is not %s as %s', async (type, file, text, problem) => {
    await expect(poolOf([write([type, file, text])]).start()).rejects.toMatchObject({
      code: 'HANDLER_MODULE_INVALID',
      message: expect.stringContaining(`type ${type}/${file}: it does not load: ${problem}`),
    })
  })

  it('C129 is CommonJS compiled from ES syntax, setup() included', async () => {
    expect(await outputs([handlerUrl('common-js.cjs')])).toEqual(['made by setup'])
  })

  it('C129 is TypeScript where this Node strips types, and is refused by its path where it does not', async () => {
    const modules = TYPESCRIPT.map(write)
    if (Reflect.get(process.features, 'typescript') === 'strip') {
      expect(await outputs(modules)).toEqual(modules.map(() => 2))
      return
    }
    for (const module of modules) {
      await expect(poolOf([module]).start()).rejects.toMatchObject({
        code: 'HANDLER_MODULE_INVALID',
        message: expect.stringMatching(
          /\.[cm]?ts: it does not load: .*install tsx in the project, or build the module$/,
        ),
      })
    }
  })

  it('is TypeScript of any kind where the project has tsx, also by the name that it has when it is built', async () => {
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

describe('a handler module is named', () => {
  const url = write(['module', 'es.js', ES])
  const contract = defineJob('test')

  it('C129 by a URL, which a file makes from its own', () => {
    expect(inThread(contract, new URL('./es.js', url)).module.href).toBe(url.href)
    expect(inThread(contract, new URL(url.href)).module.href).toBe(url.href)
  })

  it('C129 by such a URL as text, and by an absolute path, as require.resolve gives it', () => {
    expect(inThread(contract, url.href).module.href).toBe(url.href)
    expect(inThread(contract, createRequire(url).resolve('./es.js')).module.href).toBe(url.href)
  })

  it.each([
    // Read against the working directory it would be another file than the one that the caller means.
    ['a relative path', './es.js'],
    ['a relative path as a URL', 'file:./es.js'],
    ['the URL of a page', new URL('https://example.org/es.js')],
    ['nothing', undefined],
  ])('C129 not by %s', (_what, module) => {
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
