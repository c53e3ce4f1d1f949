/**
 * An operator who starts a saga of `bookings.ts`, cancels it, and keeps purging the failed jobs of all sagas. It adds
 * no rule: every hook must still run, and in order.
 */
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, type Setting, sometimes } from '../feature.ts'
import { nullIfNotFound } from '../run.ts'
import { booking, bookings } from './bookings.ts'

const PURGES = { count: 12, intervalMs: 200 }

const purges = fc.record({ levels: fc.constantFrom(0, 1, 2), cancelAfterMs: fc.integer({ min: 0, max: 1_500 }) }).map(
  ({ levels, cancelAfterMs }): Setting => ({
    text: `a saga with ${levels} level(s) is cancelled after ${cancelAfterMs} ms, and failed bookings are purged`,
    configure: (run) => {
      bookings(run).isPurged = true
    },
    operate: async (run) => {
      const { id } = await run.hf.enqueue(booking, { callers: [], path: 'saga', role: levels, fails: false })
      await run.sleep(cancelAfterMs)
      const outcome = await run.hf.cancel(id).catch(nullIfNotFound)
      run.log(`cancel of ${run.label(id, 'saga')}: ${outcome}`)
      if (outcome === 'cancelled') bookings(run).failed.add(id)
      for (let round = 0; round < PURGES.count; round++) {
        const count = await run.hf.purge('bookings', { state: ['cancelled', 'dlq'] })
        if (count > 0) run.log(`a purge deletes ${count} job(s)`)
        if (count > 0) run.reached.add('a purge deletes a job with a hook')
        await run.sleep(PURGES.intervalMs)
      }
    },
  }),
)

export default { setting: sometimes(8, purges) } satisfies Feature
