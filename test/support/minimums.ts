/** Checks that the seeds of a test reach the rare events that its invariants are about. */
import { expect } from 'vitest'
import { usesAllSeeds } from './seeds.ts'

/** Prints the counts, and fails if an event occurred less often than its minimum. */
export function expectReached(counts: ReadonlyMap<string, number>, minimums: Readonly<Record<string, number>>): void {
  const lines = [...counts].sort().map(([event, count]) => `${event} ${count}`)
  console.info(lines.join(', '))
  if (!usesAllSeeds) return
  for (const [event, minimum] of Object.entries(minimums)) {
    expect(minimum, `the minimum of '${event}'`).toBeGreaterThan(0)
    expect.soft(counts.get(event) ?? 0, event).toBeGreaterThanOrEqual(minimum)
  }
}
