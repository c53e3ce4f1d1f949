/** Several tests pack the package while others use its build, so a pack without scripts must leave the build alone. */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const folder = temporaryFolder()

test('the build stays if npm runs `prepare` despite --ignore-scripts, as npm 10 does in a pack', () => {
  for (const path of ['package.json', 'scripts']) cpSync(join(ROOT, path), join(folder, path), { recursive: true })
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction')
  mkdirSync(join(folder, 'dist'))
  writeFileSync(join(folder, 'dist/built.js'), '')
  const env = { ...process.env, npm_lifecycle_event: 'prepare', npm_config_ignore_scripts: 'true' }
  execFileSync(process.execPath, ['scripts/build.mjs'], { cwd: folder, env })
  expect(readdirSync(join(folder, 'dist'))).toEqual(['built.js'])
})
