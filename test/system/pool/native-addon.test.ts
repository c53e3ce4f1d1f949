/** Tests a real native addon that can be loaded only once per process. */
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob, inThread, retry } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { rejection } from '../../support/event.ts'
import { buildPreload } from '../../support/preload.ts'
import { silent } from '../../support/silent.ts'

const ADVICE = "This native addon cannot be loaded in several threads. Pass isolation: 'process' to inThread()"
const job = defineJob('native', { retry: retry.none() })

async function stage(source: string) {
  const folder = mkdtempSync(join(tmpdir(), 'addon-test-'))
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(async () => {
    await hf.close()
    rmSync(folder, { recursive: true })
  })
  copyFileSync(await buildPreload(new URL('./legacy-addon.c', import.meta.url)), join(folder, 'addon.node'))
  writeFileSync(join(folder, 'handler.cjs'), source)
  return { hf, module: join(folder, 'handler.cjs') }
}

it("names isolation: 'process' if a module imports the addon in a second thread, and that option works", async () => {
  const { hf, module } = await stage("require('./addon.node'); module.exports = () => 'ran'")
  await hf.worker({ handlers: [inThread(job, module)], concurrency: 1, queues: ['other'] })
  expect((await rejection(hf.worker({ handlers: [inThread(job, module)] }))).message).toContain(ADVICE)
  await hf.worker({ handlers: [inThread(job, module, { isolation: 'process' })] })
  expect(await (await hf.enqueue(job, 0)).result()).toBe('ran')
})

it("names isolation: 'process' if a handler loads the addon in a second thread", async () => {
  const { hf, module } = await stage("module.exports = () => require('./addon.node')")
  for (const queue of ['first', 'second'])
    await hf.worker({ handlers: [inThread(job, module)], concurrency: 1, queues: [queue] })
  await (await hf.enqueue(job, 0, { queue: 'first' })).result()
  expect((await rejection((await hf.enqueue(job, 0, { queue: 'second' })).result())).message).toContain(ADVICE)
})
