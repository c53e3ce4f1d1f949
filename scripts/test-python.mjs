// Lints the Python files, and tests `holdfast/python` with NumPy on the oldest and the newest supported Python.
//   npm run test:python
import { spawnSync } from 'node:child_process'
import { dirname, join } from 'node:path'
import { install } from './conda.mjs'

const VERSIONS = ['3.10', '3.14']
const root = dirname(import.meta.dirname)

function run(program, args, env = {}) {
  const { status } = spawnSync(program, args, { cwd: root, env: { ...process.env, ...env }, stdio: 'inherit' })
  if (status !== 0) process.exitCode = 1
}

const ruff = install('ruff=0.16')
run(ruff, ['check', '--no-cache'])
run(ruff, ['format', '--no-cache', '--check'])
for (const version of VERSIONS) {
  console.log(`> Python ${version}`)
  const env = { HOLDFAST_TEST_PYTHON: install(`python=${version}`, 'numpy') }
  run(join(root, 'node_modules/.bin/vitest'), ['run', '--config', 'test/system/python/vitest.config.ts'], env)
}
