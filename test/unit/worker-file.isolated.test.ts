/** Tests how threads and processes find their entry file, and that a thread is not stopped while it loads. */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterEach, expect, it } from 'vitest'

const root = mkdtempSync(join(tmpdir(), 'holdfast-worker-file-'))
afterEach(() => rmSync(root, { recursive: true, force: true }))

function copyBuild(): string {
  const dist = join(root, 'src')
  mkdirSync(dist, { recursive: true })
  writeFileSync(join(root, 'package.json'), '{"type":"module"}')
  const built = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('../../.compiled', import.meta.url))
  for (const name of [
    'worker-file.js',
    'core/error-identity.js',
    'core/errors.js',
    'core/load-lock.js',
    'core/node-flags.js',
    'core/runtime.js',
    'core/programs/start-helper.js',
  ])
    cpSync(join(built, 'src', name), join(dist, name))
  return dist
}

it('looks for the file until it is found, then caches the path', async () => {
  const dist = copyBuild()
  const { workerFile } = (await import(
    pathToFileURL(join(dist, 'worker-file.js')).href
  )) as typeof import('#dist/src/worker-file.js')
  expect(workerFile).toThrow(expect.objectContaining({ code: 'DEPENDENCY_MISSING' }))
  const file = join(dist, 'holdfast-worker.js')
  writeFileSync(file, '')
  expect(workerFile()).toBe(file)
  rmSync(file)
  expect(workerFile()).toBe(file)
})

// Node 20 aborts the process if a thread is stopped at the wrong point of a `require` of an ES module.
it.each([
  ['process.exit()', `import './slow.js'`],
  ['thread.terminateIfSafe()', `import './slow.js'`],
  ['process.exit()', `setImmediate(() => importWithoutPool(() => import('./slow.js')))`],
])('%s lets a store thread finish %s', (stop, load) => {
  const dist = copyBuild()
  const files = {
    'holdfast-worker.js': `import { importWithoutPool } from './worker-file.js'\n${load}`,
    'slow.js': `import { writeSync } from 'node:fs'
      import { parentPort, workerData } from 'node:worker_threads'
      parentPort.postMessage('loading')
      Atomics.wait(workerData.stopped, 0, 0)
      Atomics.wait(workerData.stopped, 0, 1, 200)
      writeSync(1, 'loaded')`,
    'main.js': `import { startStoreThread } from './worker-file.js'
      const stopped = new Int32Array(new SharedArrayBuffer(4))
      const thread = startStoreThread('lease-keeper', { stopped }, console.error)
      thread.worker.once('message', () => {
        Atomics.store(stopped, 0, 1)
        Atomics.notify(stopped, 0)
        ${stop}
      })`,
  }
  for (const [name, code] of Object.entries(files)) writeFileSync(join(dist, name), code)
  const { status, stdout } = spawnSync(process.execPath, [join(dist, 'main.js')], { encoding: 'utf8' })
  expect([status, stdout]).toEqual([0, 'loaded'])
})
