// Runs the feature suite on the oldest and newest supported servers, and prints the versions that they report.
//   npm run test:servers [-- TARGET...]
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { TARGETS } from '../test/system/servers/targets.mjs'
import { install } from './conda.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))

/** Returns the versions that the servers reported. Throws if a test failed. */
function run({ conda, setup }) {
  const place = { kind: 'local', program: install(conda) }
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-servers-'))
  const versionFile = join(folder, 'version')
  const env = {
    ...process.env,
    HOLDFAST_TEST_SERVICES: JSON.stringify({ [conda.startsWith('postgresql') ? 'postgres' : 'redis']: place }),
    HOLDFAST_TEST_TARGET: JSON.stringify({ setup, version: conda.split('=')[1], versionFile }),
  }
  try {
    const vitest = join(root, 'node_modules', '.bin', 'vitest')
    const { status } = spawnSync(vitest, ['run', '--config', 'test/system/servers/vitest.config.ts'], {
      cwd: root,
      env,
      stdio: 'inherit',
    })
    const version = existsSync(versionFile) ? readFileSync(versionFile, 'utf8') : 'a server that did not start'
    if (status !== 0) throw new Error(`tests failed on ${version}`)
    return version
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

const known = TARGETS.map(({ name }) => name)
const names = process.argv.slice(2)
const unknown = names.find((name) => !known.includes(name))
if (unknown !== undefined) {
  console.error(`Unknown target '${unknown}'. Choose from: ${known.join(', ')}.`)
  process.exit(2)
}

const results = TARGETS.filter(({ name }) => names.length === 0 || names.includes(name)).map((target) => {
  console.log(`> ${target.name}`)
  try {
    return { name: target.name, isOk: true, text: run(target) }
  } catch (error) {
    return { name: target.name, isOk: false, text: error.message }
  }
})
for (const { name, isOk, text } of results) console.log(`${isOk ? 'ok  ' : 'FAIL'} ${name.padEnd(22)} ${text}`)
const failed = results.filter(({ isOk }) => !isOk).length
console.log(`${results.length - failed} passed, ${failed} failed`)
process.exitCode = failed === 0 ? 0 : 1
