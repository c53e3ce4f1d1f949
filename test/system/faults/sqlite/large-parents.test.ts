/** `ctx.parents()` returns the outputs or throws a typed error. It never exhausts the heap. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { Child } from '../../../support/child.ts'

/** The heap is small so that few parents exceed it: the limit is 25 MiB. */
async function resultsOf(...args: readonly (string | number)[]): Promise<unknown> {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-parents-'))
  const env = { NODE_OPTIONS: '--max-old-space-size=100 --max-semi-space-size=4' }
  const child = new Child('large-parents.mjs', [`sqlite:${join(folder, 'jobs.db')}`, ...args.map(String)], env)
  onTestFinished(async () => {
    await child.kill()
    rmSync(folder, { recursive: true })
  })
  return JSON.parse((await child.line('results ')).slice('results '.length))
}

const error = (code: string) => ({ code, field: 'parents', limit: expect.any(Number) })

it.each([
  ['inline', 'text', 220],
  ['thread', 'objects', 14],
])('rejects outputs that are too large for the heap: %s, %s', async (where, shape, parents) => {
  expect(await resultsOf(where, shape, parents, 1)).toEqual([error('PAYLOAD_TOO_LARGE')])
})

it('shares the limit between concurrent jobs, and lets at least one of them finish', async () => {
  const results = await resultsOf('inline', 'text', 40, 8)
  expect(results).toContain(40)
  expect(results).toContainEqual(error('OVERLOADED'))
})
