/** Tests when a worker renews its leases to learn of cancellations. */
import { expect, it, vi } from 'vitest'
import { Supervisor } from '#dist/src/actors/kernel/supervisor.js'
import { CancelWatch } from '#dist/src/actors/lease/cancel-watch.js'
import { systemClock } from '#dist/src/core/clock.js'
import { installFakeTimers } from '../../support/fake-timers.ts'
import { silent } from '../../support/silent.ts'

async function startWatch(hasReliableHints: boolean, job: { durationMs: number }) {
  const timers = installFakeTimers()
  const renewNow = vi.fn(async () => {})
  const listen = vi.fn(() => () => {})
  const keeper = { actors: [job as never], renewNow }
  const watch = new CancelWatch({ timers, keeper, listen, hasReliableHints: () => hasReliableHints })
  await new Supervisor({ clock: systemClock, logger: silent, onEscalate: () => {} }).start(watch)
  return { watch, renewNow, listen }
}

it('renews immediately for the first hint, and five times a second for a stream of hints', async () => {
  const { watch, renewNow } = await startWatch(true, { durationMs: 500 })
  watch.onHint()
  await vi.advanceTimersByTimeAsync(0)
  expect(renewNow).toHaveBeenCalledTimes(1)
  for (let hint = 0; hint < 100; hint += 1) {
    watch.onHint()
    await vi.advanceTimersByTimeAsync(10)
  }
  await vi.advanceTimersByTimeAsync(5_000)
  expect(renewNow).toHaveBeenCalledTimes(6)
})

it('subscribes to best-effort hints once, and only for a long job', async () => {
  const job = { durationMs: 1 }
  const { listen } = await startWatch(false, job)
  await vi.advanceTimersByTimeAsync(3_000)
  expect(listen).not.toHaveBeenCalled()
  job.durationMs = 500
  await vi.advanceTimersByTimeAsync(3_000)
  expect(listen).toHaveBeenCalledTimes(1)
})
