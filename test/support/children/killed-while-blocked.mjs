// A worker that dies as soon as its handler has started a program. Its event loop is blocked when the handler
// makes that call, so it has not read any report of the handler by then.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'

const pathOf = (name) => join(process.env.FOLDER, name)
const until = async (name) => {
  while (!existsSync(pathOf(name))) await setImmediate()
}

export default async function startProgram({ isDetached, blocks }) {
  writeFileSync(pathOf('running'), '')
  await until('blocked')
  const program = spawn('sleep', ['600'], { detached: isDetached, stdio: 'ignore' })
  writeFileSync(pathOf('pending'), `${program.pid}\n`)
  renameSync(pathOf('pending'), pathOf('program'))
  if (blocks) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)
  await once(program, 'exit')
}

if (isMainThread && process.argv[1] === fileURLToPath(import.meta.url)) {
  const { connect, defineJob, inThread } = await import('holdfast')
  const job = defineJob('program')
  const hf = await connect('memory:')
  await hf.worker({
    handlers: [inThread(job, new URL(import.meta.url), { isolation: process.argv[3] })],
    concurrency: 1,
  })
  await hf.enqueue(job, { isDetached: process.argv[2] === 'detached', blocks: process.argv[4] === 'blocks' })
  await until('running')
  writeFileSync(pathOf('blocked'), '')
  const unblockAt = performance.now() + 500
  while (!existsSync(pathOf('program')) && performance.now() < unblockAt);
  await until('program')
  process.kill(process.pid, 'SIGKILL')
}
