/** Tests the time limit for the start of the store's process. The process is real, and the timers are virtual. */
import Database from 'better-sqlite3'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ServerLink } from '#dist/src/backends/sqlite/connection/server-link.js'
import { systemClock } from '#dist/src/core/clock.js'
import { readProcessFile } from '#dist/src/core/programs/process-table.js'
import { gate, retryUntil } from '../../../support/event.ts'
import { buildPreload } from '../../../support/preload.ts'
import { areGone, childrenOf, signalChild } from '../../../support/process-tree.ts'
import { freshPath } from '../../../support/sqlite/support.ts'

function open(path: string) {
  let nowMs = 0
  const pending = new Set<{ readonly run: () => void; readonly atMs: number }>()
  const timers = {
    set(run: () => void, delayMs: number) {
      const timer = { run, atMs: nowMs + delayMs }
      pending.add(timer)
      return timer
    },
    clear: (timer: never) => void pending.delete(timer),
    defer: setImmediate,
  }
  /** No timer runs during this time, as in a paused container. */
  const jump = (ms: number): void => {
    nowMs += ms
    for (const timer of [...pending]) if (timer.atMs <= nowMs && pending.delete(timer)) timer.run()
  }
  const pass = (seconds: number): void => {
    for (let second = 0; second < seconds; second += 1) jump(1_000)
  }
  const loaded = gate()
  const store = { path, namespace: '', busyDeadlineMs: 60_000 }
  const link = new ServerLink({ store, task: 'serve', clock: systemClock, timers, onEvent: loaded.open })
  onTestFinished(() => link.close())
  return { opened: link.open(), loaded, jump, pass }
}

/** The process stops itself before its runtime starts. */
async function openStopped() {
  vi.stubEnv('LD_PRELOAD', await buildPreload(new URL('../../../support/sqlite/stop.c', import.meta.url)))
  const link = open(freshPath())
  vi.unstubAllEnvs()
  const isStopped = (pid: number): boolean => readProcessFile(pid, 'status').includes('(stopped)')
  const pid = await retryUntil(async () => (await childrenOf(process.pid)).find(isStopped), 'the process has stopped')
  return { ...link, pid }
}

it('fails, and kills the process, if it lives but never answers', async () => {
  const { opened, pass, pid } = await openStopped()
  pass(30)
  expect(await opened).toMatchObject({
    kind: 'openFailed',
    error: {
      code: 'STORE_UNAVAILABLE',
      message: expect.stringContaining('did not answer within 30 s'),
      details: { outcome: 'notDone' },
    },
  })
  await retryUntil(() => areGone([pid]), 'the process has ended')
})

it('opens after a slow start, during which the container was paused for an hour', async () => {
  const { opened, jump, pass, pid } = await openStopped()
  jump(3_600_000)
  pass(28)
  await signalChild(process.pid, pid, 'SIGCONT')
  expect(await opened).toMatchObject({ kind: 'opened' })
})

it('opens although the file takes an hour', async () => {
  const path = freshPath()
  const rival = new Database(path).exec('PRAGMA journal_mode = WAL; BEGIN IMMEDIATE')
  const { opened, loaded, pass } = open(path)
  await loaded.passed
  pass(3_600)
  rival.close()
  expect(await opened).toMatchObject({ kind: 'opened' })
})
