// The tests of 1.0.0 are not sorted by boundary, so its fixtures record the folder of each gated file, and the tests of
// internals within those files. The folders of a later release say this themselves.
import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'

/** @param {string} commit */
export function layoutOf(commit) {
  const record = new URL(`../../released/${commit}/test-layout.json`, import.meta.url)
  if (!existsSync(record)) return { placeOf: (file) => file, unitTests: {} }
  const { folders, unitTests } = JSON.parse(readFileSync(record, 'utf8'))
  const places = new Map(
    Object.entries(folders).flatMap(([folder, files]) =>
      files.map((file) => [file, `${folder}/${posix.basename(file)}`]),
    ),
  )
  return { placeOf: (file) => places.get(file) ?? file, unitTests }
}
