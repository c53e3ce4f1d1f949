/** Tests store URLs that come from module paths. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { connect } from 'holdfast'
import { afterEach, beforeEach, expect, test } from 'vitest'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'holdfast-url-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

test('decodes the pathname of a file URL, but preserves a literal percent escape in a file name', async () => {
  mkdirSync(join(folder, 'my dir'))
  const escaped = pathToFileURL(join(folder, 'my dir', 'j.db')).pathname
  expect(escaped).toContain('%20')
  for (const path of [escaped, join(folder, 'a%20b.db')]) await (await connect(`sqlite:${path}`)).close()
  expect(readdirSync(join(folder, 'my dir'))).toContain('j.db')
  expect(readdirSync(folder).filter((name) => name.endsWith('.db'))).toEqual(['a%20b.db'])
})
