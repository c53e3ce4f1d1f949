/** Tests how often a worker logs the cause of postponed messages. */
import { expect, it, vi } from 'vitest'
import { MismatchLog } from '#dist/src/actors/entities/mismatch-log.js'
import { recordWarnings } from '../../support/warnings.ts'

it('logs each cause once per 10 minutes, and rate-limits the causes beyond 100', () => {
  let now = 0
  const { logger, warnings } = recordWarnings()
  const warn = vi.fn()
  const log = new MismatchLog({ clock: { now: () => now, monotonic: () => now }, logger, warn })
  const counts = [0, 599_999, 600_000].map((time) => {
    now = time
    for (let cause = 0; cause <= 100; cause++) log.warn({ code: 'ENTITY_MISMATCH' }, String(cause))
    return warnings.length
  })
  expect(counts).toEqual([100, 100, 200])
  expect(warn.mock.calls.map(([, message]) => message)).toEqual(['100', '100', '100'])
})
