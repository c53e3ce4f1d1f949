/** Tests how preloads and heap flags affect handlers, and Holdfast's own helper threads and processes. */
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import type { ThreadOptions } from 'holdfast'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { startHelperProcess, startHelperThread } from '#dist/src/core/programs/start-helper.js'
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

it("helpers drop preloads, but keep Yarn's resolver and a thread's network flags", async () => {
  const broken = preload('broken agent.cjs', 'throw new Error("the agent was loaded")')
  const resolver = preload('.pnp.cjs', 'globalThis.resolver = "yarn"')
  const flags = `--require ${broken} --import=${broken} -r ${resolver} --use-openssl-ca --dns-result-order ipv4first`
  vi.stubEnv('NODE_OPTIONS', flags)
  const onError = vi.fn()
  const source = `require('worker_threads').parentPort.postMessage([resolver, require('dns').getDefaultResultOrder()])`
  expect(await once(startHelperThread(source, { eval: true }, onError), 'message')).toEqual([['yarn', 'ipv4first']])
  expect(await text(startHelperProcess(['-p', 'resolver'], {}, onError).stdout as Readable)).toBe('yarn\n')
  expect(onError).not.toHaveBeenCalled()
})

it('helpers report their errors', async () => {
  const errors = await Promise.all([
    new Promise((resolve) => startHelperThread('throw new Error("broken")', { eval: true }, resolve)),
    new Promise((resolve) => startHelperProcess(['-e', 'process.exit(3)'], {}, resolve)),
    new Promise((resolve) => startHelperProcess([], { launcher: [join(folder, 'missing')] }, resolve)),
  ])
  expect(errors).toMatchObject([{ message: 'broken' }, { message: 'it exited with code 3' }, { code: 'ENOENT' }])
})
