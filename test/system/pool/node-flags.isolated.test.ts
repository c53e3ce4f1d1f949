/** Tests how preloads and heap flags affect handlers. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ThreadOptions } from 'holdfast'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { Child } from '../../support/child.ts'
import { temporaryFolder } from '../../support/cli.ts'

const folder = temporaryFolder()
afterEach(() => vi.unstubAllEnvs())

function preload(name: string, source: string): string {
  writeFileSync(join(folder, name), source)
  return JSON.stringify(join(folder, name))
}

async function runIn(url: string, pools: readonly ThreadOptions[], NODE_OPTIONS: string): Promise<unknown> {
  const child = new Child('preloaded.mjs', [url, JSON.stringify(pools)], { NODE_OPTIONS })
  onTestFinished(() => child.kill())
  const line = await child.line('[')
  await child.exited
  return JSON.parse(line)
}

it('a preload runs in the application and its handlers, and nowhere else', async () => {
  const log = join(folder, 'loads')
  const agent = preload('agent.cjs', `globalThis.agent = 1; require('fs').appendFileSync(${JSON.stringify(log)}, 'x')`)
  const results = await runIn(`sqlite:${join(folder, 'jobs.db')}`, [{}, { isolation: 'process' }], `-r ${agent}`)
  expect(results).toMatchObject(Array(3).fill({ hasAgent: true }))
  // The main thread is the fourth.
  expect(readFileSync(log, 'utf8')).toHaveLength(4)
})

it('heap options override the heap flags of the process, which still apply to other threads', async () => {
  const pools = [{ maxHeapMb: 64 }, { maxHeapMb: 900 }, { maxYoungHeapMb: 24 }, {}]
  const results = await runIn('memory:', pools, '--max_old_space_size=500 --max-semi-space-size=4')
  expect(results).toMatchObject([64 + 12, 900 + 12, 500 + 24, 500 + 12, 500 + 12].map((heapMb) => ({ heapMb })))
})
