/** Node 20 aborts the process if a thread is stopped while piscina requires its entry point. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { handlerUrl } from '../../support/thread-pool.ts'

/** Holds the thread inside the `require` until the main thread has tried to stop it. */
const PRELOAD = `const Module = require('node:module')
  const load = Module._load
  Module._load = function (file, ...rest) {
    if (!file.endsWith('holdfast-worker.js')) return load.call(this, file, ...rest)
    const stopped = new Int32Array(new SharedArrayBuffer(4))
    new BroadcastChannel('loading').postMessage(stopped)
    Atomics.wait(stopped, 0, 0)
    Atomics.wait(stopped, 0, 1, 200)
    require('node:fs').writeSync(1, 'not stopped')
    return load.call(this, file, ...rest)
  }`

it.each(['process.exit()', 'hf.close()'])('%s lets a handler thread load its entry point', (stop) => {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-starting-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const preload = join(folder, 'preload.cjs')
  writeFileSync(preload, PRELOAD)
  const program = `import { connect, defineJob, inThread } from 'holdfast'
    const hf = await connect('memory:')
    const channel = new BroadcastChannel('loading')
    channel.onmessage = ({ data: stopped }) => {
      channel.close()
      Atomics.store(stopped, 0, 1)
      Atomics.notify(stopped, 0)
      ${stop}
    }
    const handler = inThread(defineJob('test'), new URL(${JSON.stringify(handlerUrl('noop.mjs'))}))
    await hf.worker({ concurrency: 1, handlers: [handler] }).catch(() => {})`
  const { status, stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', program], {
    encoding: 'utf8',
    env: { ...process.env, HOLDFAST_LOG: 'silent', NODE_OPTIONS: `--require ${JSON.stringify(preload)}` },
    timeout: 60_000,
  })
  expect([status, stdout]).toEqual([0, 'not stopped'])
})
