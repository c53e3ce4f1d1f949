/** Tests how the CLI finds a job by the end of its id. */
import type { Holdfast } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { findJob } from '#dist/src/cli/input/find-job.js'

describe('commands', () => {
  it('lists the candidates for an ambiguous ID suffix', async () => {
    const jobs = ['a/01JDY5ABCDEFGHJKMNPQRSTVWX', 'b/01JDY5ABCDEFGHJKMNPQRSTVWX'].map((id) => ({ id }))
    const store = { list: async () => ({ jobs, cursor: null }) } as unknown as Holdfast
    await expect(findJob(store, 'STVWX0')).resolves.toBe('STVWX0')
    await expect(findJob(store, 'RSTVWX')).rejects.toThrow(
      `2 jobs have an id that ends with RSTVWX: ${jobs[0]?.id}, ${jobs[1]?.id}`,
    )
  })
})
