/** Tests that `list({ inputs: true })` limits the size of a page without skipping a job. */
import { expect, it } from 'vitest'
import { BlobFolder } from '../../../support/suites/blobs/blob-folder.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const LARGE = 8 * 2 ** 20

export function listInputsSuite({ harness }: SuiteContext): void {
  it.each(['the store', 'blobs'])('ends a page early at large inputs in %s', async (place) => {
    const hf = await harness().connect(place === 'blobs' ? { blobs: new BlobFolder().blobs } : {})
    for (const length of [1, 2, LARGE, 3, LARGE, 4]) await hf.enqueue('task', 'x'.repeat(length))
    const first = await hf.list({ inputs: true })
    const second = await hf.list({ inputs: true, cursor: first.cursor })
    const lengths = [first, second].map(({ jobs }) => jobs.map(({ input }) => String(input).length))
    expect(lengths).toEqual([
      [4, LARGE, 3, LARGE],
      [2, 1],
    ])
    expect(second.cursor).toBeNull()
    expect((await hf.list({ limit: 1 })).jobs[0]).not.toHaveProperty('input')
  })
}
