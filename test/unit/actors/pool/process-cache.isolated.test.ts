/** Tests which programs the memory monitor finds, and what the search costs. */
import childProcess from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { sendSignal } from '#dist/src/core/programs/kill-programs.js'
import { ProcCache, type ProcessCache, PsCache } from '#dist/src/core/programs/process-cache.js'
import { requirePosix } from '../../../support/platform.ts'

const CACHES = process.platform === 'linux' ? [ProcCache, PsCache] : [PsCache]
let now = 0
const clock = { monotonic: () => now }
const refreshed = (cache: ProcessCache) => new Promise<void>((resolve) => cache.refresh(resolve))

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

/** Starts a process group with a leader, its child, and a program whose parent has exited. */
async function startGroup() {
  requirePosix('shell programs')
  const script = 'orphan=$(sleep 600 >/dev/null & echo $!); sleep 600 & echo $$ $! $orphan; wait'
  const leader = childProcess.spawn('sh', ['-c', script], { detached: true })
  const pid = Number(leader.pid)
  onTestFinished(() => void sendSignal(-pid, 'SIGKILL'))
  const [line] = await once(leader.stdout, 'data')
  return { leader, pid, pids: String(line).split(' ').map(Number) }
}

it.each(CACHES)('%o finds new and orphaned programs, and omits those that have exited', async (Cache) => {
  const cache = new Cache(clock)
  cache.refreshSync()
  const { leader, pid, pids } = await startGroup()
  const found = () => cache.treeOf([pid]).map((entry) => entry.pid)
  await refreshed(cache)
  expect(found().sort()).toEqual(pids.sort())
  leader.kill('SIGKILL')
  await once(leader, 'exit')
  expect(found().sort()).toEqual(pids.filter((each) => each !== pid))
})

it.each(CACHES)('%o lists once for many jobs, without blocking on ps or rereading other processes', async (Cache) => {
  const [own, other] = [await startGroup(), await startGroup()]
  const cache = new Cache(clock)
  cache.refreshSync()
  const listings = [vi.spyOn(fs, 'readdirSync'), vi.spyOn(childProcess, 'execFile')]
  const [reads, blockingPs] = [vi.spyOn(fs, 'readFileSync'), vi.spyOn(childProcess, 'execFileSync')]
  syncBuiltinESMExports()
  now += 1_000
  for (let job = 0; job < 50; job += 1) expect(cache.treeOf([own.pid])).toHaveLength(3)
  expect(listings.reduce((sum, { mock }) => sum + mock.calls.length, 0)).toBe(1)
  await refreshed(cache)
  expect(blockingPs).not.toHaveBeenCalled()
  expect(reads.mock.calls.map(([path]) => path)).not.toContain(`/proc/${other.pid}/stat`)
})
