/** The fixture of the dashboard's smaller browser tests. */
import { randomUUID } from 'node:crypto'
import type { DashboardOptions } from 'holdfast'
import type { Browser } from 'playwright-core'
import { onTestFinished } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { openClient } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { serve } from './dashboard.ts'
import { silent } from './silent.ts'

type User = Awaited<ReturnType<NonNullable<DashboardOptions['authorize']>>>

/** A store of its own and a page. `ago` turns back the store's clock, to set up the past. */
export async function pageScene(browser: Browser) {
  let [agoMs, user]: [number, User] = [0, 'act']
  const clock = { now: () => systemClock.now() - agoMs, monotonic: () => systemClock.monotonic() }
  const platform = { clock, timers: systemTimers, random: systemRandom }
  const store = new MemoryBackend(randomUUID(), {
    ...platform,
    namespace: 'test',
    warn: () => {},
    openDeadlineMs: 1_000,
  })
  const hf = await openClient({
    ...platform,
    backend: store,
    options: { logger: silent, topics: { orders: { partitions: 2 } } },
  })
  const url = await serve(hf.dashboard({ authorize: () => user }))
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  onTestFinished(async () => {
    await page.close()
    await hf.close()
  })
  const writes: string[] = []
  page.on('request', (request) => request.method() === 'POST' && writes.push(new URL(request.url()).pathname))
  return {
    hf,
    store,
    page,
    writes,
    dialog: page.getByRole('dialog'),
    button: (name: string) => page.getByRole('button', { name }),
    see: (text: string | RegExp) => page.getByText(text).first().waitFor(),
    focused: () => page.evaluate('document.activeElement.ariaLabel ?? document.activeElement.textContent'),
    open: (path: string, as: User = 'act') => {
      user = as
      return page.goto(`${url}${path}`)
    },
    ago: async (ms: number, setUp: () => Promise<unknown>) => {
      agoMs = ms
      await setUp()
      agoMs = 0
    },
  }
}
