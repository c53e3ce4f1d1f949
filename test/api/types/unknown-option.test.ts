/** Checks the compiler's message for an unknown option of `defineJob`. */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const folder = temporaryFolder()
const CALLS = [
  "defineJob('a', { input, delay: '1m' })",
  "defineJob('a', { input, output, concurrencyKey: ({ id }) => id, delay: '1m' })",
  "defineJob('a', { output, delay: '1m' })",
  "defineJob('a', { delay: '1m' })",
  "defineJob<{ id: string }>('a', { delay: '1m' })",
  "defineJob<{ id: string }, number>('a', { input, delay: '1m' })",
]

test('the compiler names the unknown option', () => {
  const source = [
    `import { defineJob } from ${JSON.stringify(join(ROOT, 'dist/src/definitions/job-definition.js'))}`,
    "import type { StandardSchemaV1 } from '@standard-schema/spec'",
    'declare const input: StandardSchemaV1<{ id: string }, { id: string; at: Date }>',
    'declare const output: StandardSchemaV1<string, number>',
    ...CALLS,
  ]
  const paths = { '@standard-schema/spec': [join(ROOT, 'node_modules/@standard-schema/spec/dist/index.d.ts')] }
  const compilerOptions = { strict: true, noEmit: true, skipLibCheck: true, module: 'nodenext', types: [], paths }
  writeFileSync(join(folder, 'app.mts'), source.join('\n'))
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }))
  const args = [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', folder, '--pretty', 'false']
  const { stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(stdout.trim().split(/\n(?=\S)/)).toEqual(CALLS.map(() => expect.stringContaining("'delay' does not exist")))
})
