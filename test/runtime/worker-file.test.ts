/**
 * Tests the lookup of the entry file for threads and processes. A missing file is an error, but later removal is not.
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { afterEach, expect, it } from 'vitest'

const root = mkdtempSync(join(tmpdir(), 'holdfast-worker-file-'))
afterEach(() => rmSync(root, { recursive: true, force: true }))

it('looks for the file until it is found, then caches the path', async () => {
  const dist = join(root, 'src')
  mkdirSync(dist, { recursive: true })
  writeFileSync(join(root, 'package.json'), '{"type":"module"}')
  const built = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('../../.compiled', import.meta.url))
  for (const name of ['worker-file.js', 'core/errors.js']) cpSync(join(built, 'src', name), join(dist, name))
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
