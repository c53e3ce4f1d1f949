/** Tests several processes on one file: no job runs twice and none is lost, even if a process is killed. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { freshPath, job, openStore } from '../../../support/sqlite/support.ts'
import { integrityOf } from './integrity.ts'

// Guarantees: S1.

const script = fileURLToPath(new URL('./claimer.mjs', import.meta.url))
const dist = process.env.HOLDFAST_DIST ?? dirname(fileURLToPath(new URL('../../../../dist/x', import.meta.url)))
const run = promisify(execFile)

const idsOf = (count: number): string[] => Array.from({ length: count }, (_, index) => `mail/${index}`)
const fill = (path: string, count: number): void => {
  const store = openStore({ path })
  store.call('job.enqueue', { jobs: Array.from({ length: count }, (_, index) => job(String(index))) })
  store.close()
}

test('three processes claim 500 jobs without claiming any twice', async () => {
  const path = freshPath()
  fill(path, 500)
  const outputs = await Promise.all(
    ['w1', 'w2', 'w3'].map((worker) => run(process.execPath, [script, dist, path, worker])),
  )
  const claimed = outputs.map(({ stdout }) => JSON.parse(stdout) as string[])
  expect(claimed.flat().sort()).toEqual(idsOf(500).sort())
  const store = openStore({ path })
  expect(store.call('queue.stats', { queues: null }).queues[0]?.counts).toMatchObject({ completed: 500, running: 0 })
  store.close()
})

const exit = (child: ChildProcess): Promise<void> => new Promise((resolve) => child.once('exit', () => resolve()))

test('a process that is killed while writing leaves the file intact and loses no job', async () => {
  const path = freshPath()
  fill(path, 3_000)
  // The limit keeps the child from emptying the queue if this process stalls before the kill.
  const child = spawn(process.execPath, [script, dist, path, 'w1', '2900'], { stdio: 'ignore' })
  const exited = exit(child)
  const watcher = openStore({ path })
  const done = (): number => watcher.call('queue.stats', { queues: ['mail'] }).queues[0]?.counts.completed ?? 0
  await eventually((see) => see(done()) >= 50, 'the first jobs')
  child.kill('SIGKILL')
  await exited
  const counts = watcher.call('queue.stats', { queues: ['mail'] }).queues[0]?.counts
  expect(counts?.completed).toBeGreaterThanOrEqual(50)
  // The process was killed partway through. Its jobs stay `running` until their leases expire.
  expect((counts?.completed ?? 0) + (counts?.running ?? 0) + (counts?.queued ?? 0)).toBe(3_000)
  expect(counts?.queued).toBeGreaterThan(0)
  expect(integrityOf(watcher.connection.database)).toBe('ok')
  watcher.close()
})
