/** A stopwatch that misses a kind of delay would let every test of a time limit pass. */
import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { startStopwatch } from './stopwatch.ts'

const DELAY_MS = 200

function spin(): void {
  // The CPU time of the process includes its other threads, so the loop uses more than the test expects.
  const before = process.cpuUsage()
  const usedMs = ({ user, system } = process.cpuUsage(before)): number => (user + system) / 1_000
  while (usedMs() < DELAY_MS);
}

test.each([
  ['a busy loop', spin],
  ['a blocked thread', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, DELAY_MS)],
  ['an awaited timer', () => setTimeout(DELAY_MS)],
])('counts %s', async (_name, delay) => {
  const elapsedMs = startStopwatch()
  // Several delays, because a timer keeps running while the thread waits for a CPU.
  for (let count = 0; count < 2; count += 1) await delay()
  expect(elapsedMs()).toBeGreaterThan(DELAY_MS / 2)
})
