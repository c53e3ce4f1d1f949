/** Checks the `exports` map against the build. `npm run test:runtimes` runs the CommonJS copy in Jest itself. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, it } from 'vitest'

interface Entry {
  readonly default: string
  readonly require: { readonly default: string }
}

const require = createRequire(new URL('../../../', import.meta.url))
const manifest = JSON.parse(readFileSync(new URL('../../../package.json', import.meta.url), 'utf8')) as {
  readonly exports: Readonly<Record<string, Entry | string>>
  readonly typesVersions: { readonly '*': Readonly<Record<string, readonly string[]>> }
}
const entries = Object.entries(manifest.exports).flatMap(([path, entry]) =>
  typeof entry === 'string' ? [] : [{ name: path === '.' ? 'index' : path.slice(2), entry }],
)

it.each(entries)('$name gives require() the ES module, and has a matching CommonJS copy', ({ name, entry }) => {
  const types = entry.default.replace(/\.js$/, '.d.cts')
  // The order matters, because a loader takes the first condition that it knows.
  expect(Object.entries(entry.require)).toEqual([
    ['types', types],
    ['module-sync', entry.default],
    ['module', entry.default],
    ['bun', entry.default],
    ['default', `./dist/cjs/${name}.cjs`],
  ])
  if (name !== 'index') expect(manifest.typesVersions['*'][name]).toEqual([types])
  expect(Object.keys(require(entry.require.default)).sort()).toEqual(Object.keys(require(entry.default)).sort())
})

it('runs a job on SQLite with the CommonJS copy', async () => {
  const { connect, defineJob, handle } = require('./dist/cjs/index.cjs') as typeof import('holdfast')
  const double = defineJob<number, number>('double')
  const hf = await connect('sqlite::memory:')
  try {
    await hf.worker({ handlers: [handle(double, (input) => input * 2)] })
    expect(await (await hf.enqueue(double, 21)).result()).toBe(42)
  } finally {
    await hf.close()
  }
})

it('serves the dashboard and names functions in stack traces with the CommonJS copy', async () => {
  const { connect, defineJob } = require('./dist/cjs/index.cjs') as typeof import('holdfast')
  const stack = expect.stringMatching(/parseJobType .*\n +at defineJob /)
  expect(() => defineJob('')).toThrow(expect.objectContaining({ stack }))
  const hf = await connect('memory:')
  const page = await hf.dashboard({ authorize: () => 'act' })(new Request('http://localhost/'))
  await hf.close()
  expect(await page.text()).toMatch(/main-\w+\.js/)
})
