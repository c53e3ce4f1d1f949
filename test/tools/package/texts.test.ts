/** Migration checksums and script hashes are computed from these texts, so every checkout must give the same ones. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { writeTexts } from '../../../scripts/texts.mjs'
import { temporaryFolder } from '../../support/cli.ts'

const TEXT = `-- \`name\` costs \${price} €\nSELECT '\\n', '\\\`', $$ $& $$ \\\n`

it.each([
  ['LF', '\n'],
  ['CRLF', '\r\n'],
])('builds the exact text of a file with %s line endings, without guard markers', (_, ending) => {
  const root = temporaryFolder()
  const folders = ['src/lua', 'src/backends/postgres', 'src/backends/sqlite', 'workers/python'].map((folder) =>
    join(root, folder),
  )
  writeFileSync(join(root, 'package.json'), '{"type":"module"}')
  for (const folder of folders) {
    mkdirSync(join(folder, 'jobs'), { recursive: true })
    writeFileSync(join(folder, 'jobs/get.sql'), `-- @guard example\n${TEXT}`.replaceAll('\n', ending))
  }
  writeTexts(root, root)
  for (const folder of folders)
    expect(createRequire(import.meta.url)(join(folder, 'texts.js')).TEXTS).toEqual({ 'jobs/get.sql': TEXT })
})
