/** Type-checks each `@example` as the API reference shows it. An example may use the names that GLOBALS declares. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { apiPages } from '../../../scripts/api-reference/pages.mjs'
import { removeFolder } from '../../support/platform.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))

const GLOBALS = `
declare const { connect, defineJob, handle, inThread }: typeof import('holdfast')
declare const z: typeof import('zod').z
declare const hf: import('holdfast').Holdfast
declare const ctx: import('holdfast').JobContext
declare const id: string
declare const sendEmail: import('holdfast').JobContract<{ to: string }, { to: string }, { messageId: string }>
declare const mailer: { send(to: string, options?: object): Promise<{ messageId: string }> }
`
const compilerOptions = {
  module: 'nodenext',
  types: ['node'],
  paths: {
    holdfast: [join(root, 'dist/src/index.d.ts')],
    'holdfast/python': [join(root, 'dist/src/integrations/python/python.d.ts')],
  },
  strict: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: true,
  noEmit: true,
}

const reference = Object.values(await apiPages()).join('\n')

test('every example of the API reference compiles', () => {
  const examples = [...reference.matchAll(/^Example:\n\n```ts\n(.*?)^```$/gms)].map(([, code = '']) => code)
  expect(examples.length).toBeGreaterThanOrEqual(20)
  expect(reference.match(/.*@example\s.*/g)).toBeNull()

  const cwd = mkdtempSync(join(tmpdir(), 'holdfast-api-examples-'))
  onTestFinished(() => removeFolder(cwd))
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction')
  writeFileSync(join(cwd, 'tsconfig.json'), JSON.stringify({ compilerOptions }))
  writeFileSync(join(cwd, 'globals.d.ts'), GLOBALS)
  // The compiler must report this mistake, so a run that checks nothing fails.
  const planted = 'await hf.enqueue(sendEmail, { to: 17 })'
  const modules = [...examples, planted]
  for (const [index, code] of modules.entries()) writeFileSync(join(cwd, `${index}.mts`), code)

  const tsc = join(root, 'node_modules/typescript/bin/tsc')
  const { stdout } = spawnSync(process.execPath, [tsc, '--pretty', 'false'], { cwd, encoding: 'utf8' })
  const rejected = stdout.match(/^\S.*/gm)?.map((line) => modules[Number.parseInt(line, 10)] ?? line)
  expect(rejected, stdout).toEqual([planted])
})

test('the API reference hides helper types, and shows unexported types that have options', () => {
  expect(reference.match(/\b(Argument|InputFor|ReturnFor|Widened|WhileUndecided)<.*/g)).toBeNull()
  expect(reference).toContain('### interface PoolOptions')
})
