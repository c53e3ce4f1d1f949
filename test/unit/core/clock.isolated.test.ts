/** Tests `systemTimers`, which captures the platform timers when its module loads. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Timers } from '#dist/src/core/clock.js'

const DAY_MS = 86_400_000

describe('timers', () => {
  let systemTimers: Timers
  beforeEach(async () => {
    vi.useFakeTimers()
    vi.resetModules()
    systemTimers = (await import('#dist/src/core/clock.js')).systemTimers
  })
  afterEach(() => {
    vi.useRealTimers()
    vi.resetModules()
  })

  it('support delays above the platform maximum', () => {
    const run = vi.fn()
    systemTimers.set(run, 60 * DAY_MS)
    vi.advanceTimersByTime(60 * DAY_MS - 1)
    expect(run).not.toHaveBeenCalled()
    vi.advanceTimersByTime(1)
    expect(run).toHaveBeenCalledOnce()
  })

  it('can be cleared at any point of a long delay', () => {
    for (const days of [1, 30]) {
      const run = vi.fn()
      const handle = systemTimers.set(run, 60 * DAY_MS, true)
      vi.advanceTimersByTime(days * DAY_MS)
      systemTimers.clear(handle)
      vi.advanceTimersByTime(60 * DAY_MS)
      expect(run).not.toHaveBeenCalled()
      expect(vi.getTimerCount()).toBe(0)
    }
  })
})
