/** The seeded orders of `large/shop.test.ts`, in real time. A kill is a close without a grace period. */
// Guarantees: F22
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { within } from '../../../support/event.ts'
import { seeds } from '../../../support/seeds.ts'
import { ShopRun } from '../../../support/shop/run.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { RECOVERY_MS } from '../../../support/wait.ts'

export function shopSuite({ harness }: SuiteContext): void {
  it.each(seeds(2))('recovers the orders of seed %i by following the messages', async (seed) => {
    const startProcess = async () => {
      const hf = await harness().connect()
      return { hf, sleep: (ms: number) => sleep(ms), kill: () => hf.close({ deadline: 0 }) }
    }
    const run = new ShopRun({ lease: '5s', startProcess }, seed)
    const faults = await within(run.play(), 'the orders', { progress: () => run.calls.length, idleMs: RECOVERY_MS })
    expect(faults.join('\n')).toBe('')
  })
}
