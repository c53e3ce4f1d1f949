/** Tests the repeat rules of warnings. */
import { expect, it, vi } from 'vitest'
import { hasWarned, resetWarning, warnOnce, warnOncePerWorker } from '#dist/src/core/warnings.js'
import { recordWarnings } from '../../support/warnings.ts'

it('logs each cause of an entity mismatch once per 10 minutes, and rate-limits the causes beyond 100', () => {
  let now = 0
  const { logger, warnings } = recordWarnings()
  const warn = vi.fn()
  const warnInWorker = warnOncePerWorker({ clock: { now: () => now, monotonic: () => now }, logger, warn })
  const counts = [0, 599_999, 600_000].map((time) => {
    now = time
    for (let cause = 0; cause <= 100; cause++) warnInWorker({ code: 'ENTITY_MISMATCH' }, String(cause))
    return warnings.length
  })
  expect(counts).toEqual([100, 100, 200])
  expect(warn.mock.calls.map(([, message]) => message)).toEqual(['100', '100', '100'])
})

it('logs a code once in each scope, and again after a reset', () => {
  const { logger, warnings } = recordWarnings()
  const [first, second] = [{}, {}]
  warnOnce(first, logger, { code: 'LISTEN' }, 'first')
  warnOnce(first, logger, { code: 'LISTEN' }, 'repeated')
  warnOnce(first, logger, { code: 'NO_FSYNC' }, 'other code')
  warnOnce(second, logger, { code: 'LISTEN' }, 'other scope')
  resetWarning(first, 'LISTEN')
  expect([hasWarned(first, 'LISTEN'), hasWarned(first, 'NO_FSYNC'), hasWarned(second, 'LISTEN')]).toEqual([
    false,
    true,
    true,
  ])
  warnOnce(first, logger, { code: 'LISTEN' }, 'returned')
  expect(warnings.map(({ msg }) => msg)).toEqual(['first', 'other code', 'other scope', 'returned'])
})

it('remembers at most 10,000 job types, and still logs the others', () => {
  const scope = {}
  const warnOfAllTypes = (): readonly unknown[] => {
    const logged: unknown[] = []
    for (let type = 0; type <= 10_000; type++)
      warnOnce(scope, { warn: (fields) => logged.push(fields.type) }, { code: 'PLAIN_INPUT', type }, 'plain')
    return logged
  }
  expect(warnOfAllTypes()).toHaveLength(10_001)
  expect(warnOfAllTypes()).toEqual([10_000])
})
