/** Tests the poll that replaces notifications of signals while a process cannot listen. */
import { expect, it, vi } from 'vitest'
import { FinishNotifications } from '#dist/src/backends/postgres/notify/finish-notifications.js'
import { signalHint } from '#dist/src/backends/protocol/index.js'
import { systemClock } from '#dist/src/core/clock.js'
import { installFakeTimers } from '../../../../support/fake-timers.ts'

it('polls for signals until LISTEN works, and stops with the last listener', () => {
  const timers = installFakeTimers()
  const [listener, isReceiving] = [vi.fn(), vi.fn(() => false)]
  const options = { clock: systemClock, timers, notifier: null, listen: null, isReceiving }
  const stop = new FinishNotifications(options).add(signalHint('job'), listener)
  vi.advanceTimersByTime(100)
  expect(listener).toHaveBeenCalledTimes(2)
  isReceiving.mockReturnValue(true)
  vi.advanceTimersByTime(1_000)
  expect(listener).toHaveBeenCalledTimes(3)
  stop()
  vi.advanceTimersByTime(50)
  expect(vi.getTimerCount()).toBe(0)
})
