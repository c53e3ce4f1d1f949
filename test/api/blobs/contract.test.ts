/** Runs the blob store contract on a folder. test/system/slow/s3 runs it on a bucket. */
import { chmodSync, mkdtempSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileBlobs } from 'holdfast/blobs'
import { expect, onTestFinished, test } from 'vitest'
import { blobStoreContract } from '../../support/blobs/contract.suite.ts'
import { temporaryFolder } from '../../support/cli.ts'
import { requirePosix } from '../../support/platform.ts'

const folder = temporaryFolder()

blobStoreContract(() => fileBlobs(mkdtempSync(join(folder, 'blobs-'))))

test('grace is a week by default', () => expect(fileBlobs(folder).grace).toBe(7 * 86_400_000))

test.each([
  ['770', '770', '640'],
  ['2770', '2770', '640'],
  ['750', '700', '600'],
  ['1777', '700', '600'],
])('in a folder with mode %s, subfolders get %s and blobs get %s under a strict umask', async (mode, below, file) => {
  requirePosix('file modes')
  const root = mkdtempSync(join(folder, 'group-'))
  chmodSync(root, mode)
  const umask = process.umask(0o077)
  onTestFinished(() => void process.umask(umask))
  await fileBlobs(root).put('a/b/c', Uint8Array.of(1))
  await fileBlobs(join(root, 'new')).put('c', Uint8Array.of(1))
  const modes = ['a', 'a/b', 'new', 'a/b/c'].map((path) => (statSync(join(root, path)).mode & 0o7777).toString(8))
  expect(modes).toEqual([below, below, below, file])
})
