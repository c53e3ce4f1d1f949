/** Tests the threads and processes that run no handlers. */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { afterEach, expect, it, vi } from 'vitest'
import { startHelperProcess, startHelperThread } from '#dist/src/core/programs/start-helper.js'
import { temporaryFolder } from '../../../support/cli.ts'

const folder = temporaryFolder()
afterEach(() => vi.unstubAllEnvs())

function preload(name: string, source: string): string {
  writeFileSync(join(folder, name), source)
  return JSON.stringify(join(folder, name))
}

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
