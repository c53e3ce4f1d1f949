/** A `fileBlobs` store in a temporary folder, whose transfers a test can interrupt. */
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Holdfast } from 'holdfast'
import { type BlobStore, fileBlobs } from 'holdfast/blobs'
import { onTestFinished } from 'vitest'
import type { Harness } from '../harness.ts'

export const GRACE_MS = 600_000
export const large = (text: string): string => text.padEnd(2_000, '.')

export class BlobFolder {
  readonly path = mkdtempSync(join(tmpdir(), 'holdfast-blobs-'))
  readonly calls = { put: 0, get: 0 }
  /** Runs before each transfer, and can delay or fail it. */
  before: (method: 'put' | 'get') => unknown = () => {}
  readonly blobs: BlobStore

  constructor() {
    const files = fileBlobs(this.path, { above: 1_024, grace: GRACE_MS })
    const start = async (method: 'put' | 'get') => {
      this.calls[method] += 1
      await this.before(method)
    }
    this.blobs = {
      ...files,
      put: (key, bytes) => start('put').then(() => files.put(key, bytes)),
      get: (key) => start('get').then(() => files.get(key)),
    }
    onTestFinished(() => rmSync(this.path, { recursive: true, force: true, maxRetries: 3 }))
  }

  fail(failing: 'put' | 'get' | null): void {
    this.before = (method) => method === failing && Promise.reject(new Error('connection refused'))
  }

  files(kind = 'values'): string[] {
    const names = readdirSync(this.path, { recursive: true, encoding: 'utf8' })
    return names.filter((name) => name.includes(`/${kind}/`)).map((name) => join(this.path, name))
  }
}

/** Runs maintenance until every blob that is unused now has been deleted. */
export async function sweep(harness: Harness, hf: Holdfast, times = 2): Promise<void> {
  for (let round = 0; round < times; round += 1) {
    await harness.advance(GRACE_MS + 1_000)
    await hf.maintain()
  }
}
