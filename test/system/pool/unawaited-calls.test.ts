/** A handler that makes `ctx` calls in a loop, without awaiting them or yielding, never exhausts the heap. */
import { expect, onTestFinished, test } from 'vitest'
import { Child } from '../../support/child.ts'

async function resultsOf(isolation: string, heapMb: number, counts: Record<string, number>): Promise<unknown> {
  const env = { NODE_OPTIONS: `--max-old-space-size=${heapMb}`, HOLDFAST_LOG: 'silent' }
  const child = new Child('flood.mjs', [isolation, String(heapMb), JSON.stringify(counts)], env)
  onTestFinished(() => child.kill())
  return JSON.parse((await child.line('results ')).slice('results '.length))
}

const REFUSED = ['completed', 'CALLS_REFUSED']

test('an inline handler', async () => {
  const counts = { emit: 3_000_000, step: 500_000, enqueue: 500_000, publish: 500_000 }
  expect(await resultsOf('inline', 128, counts)).toEqual({
    emit: ['dlq', 'BAD_EMIT'],
    step: ['dlq', 'BAD_STEP'],
    enqueue: REFUSED,
    publish: REFUSED,
  })
})

test('a handler in a process', async () => {
  expect(await resultsOf('process', 48, { log: 200_000, parents: 200_000 })).toEqual({
    log: ['completed', 199_999],
    parents: REFUSED,
  })
})
