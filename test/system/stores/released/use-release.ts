/** The two builds of a test that runs an earlier release next to the current one. */
import { fileURLToPath } from 'node:url'
import { beforeAll } from 'vitest'
import { buildRelease } from '../../../released/build.ts'
import { commitOf } from '../../../released/releases.mjs'

const BUILD_MS = 300_000

export const CURRENT_DIST = process.env.HOLDFAST_DIST ?? fileURLToPath(new URL('../../../../dist', import.meta.url))

/** Builds the release before the tests of the enclosing `describe`. The result returns the path of its `dist`. */
export function useRelease(version: string): () => string {
  let dist: string
  beforeAll(async () => {
    dist = await buildRelease(commitOf(version))
  }, BUILD_MS)
  return () => dist
}
