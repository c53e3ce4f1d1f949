/** Tests that the store's process tells the application's connections from those of an earlier release. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync } from 'node:fs'
import Database from 'better-sqlite3'
import { migrate } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { freshPath } from '../../../support/sqlite/support.ts'

const READ = 'SELECT count(*) FROM holdfast_job'

/** Returns a store that needs a breaking migration, and that this process has open. */
function openOldStore(): { readonly path: string; readonly url: string } {
  const path = freshPath()
  copyFileSync(new URL('../../../released/0.6.1/sqlite.file', import.meta.url), path)
  const own = new Database(path).exec(READ)
  onTestFinished(() => void own.close())
  return { path, url: `sqlite:${path}` }
}

const pending = async (url: string): Promise<readonly string[]> => (await migrate(url, { dryRun: true })).migrations

test("upgrades a file beside the application's own connection", async () => {
  const { url } = openOldStore()
  expect(await pending(url)).not.toEqual([])
  await migrate(url)
  expect(await pending(url)).toEqual([])
})

test('upgrades a file that another process has open only with force', async () => {
  const { path, url } = openOldStore()
  const program = `globalThis.db = new (require('better-sqlite3'))(process.argv[1]).exec('${READ}')
    console.log('open')
    process.stdin.resume()`
  const other = spawn(process.execPath, ['-e', program, path], { cwd: import.meta.dirname })
  onTestFinished(() => void other.kill())
  await once(other.stdout, 'data')
  await expect(migrate(url)).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining('another process has the file open'),
  })
  await migrate(url, { force: true })
  expect(await pending(url)).toEqual([])
})
