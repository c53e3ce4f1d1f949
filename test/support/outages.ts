/** For tests that expect an expired lease to count as a crash. */
import type { Holdfast } from 'holdfast'
import { clientInternals } from '#dist/src/client/client-internals.js'

/**
 * A reaper charges no attempt if it has waited for the store for a third of the lease. With the short leases of tests,
 * a busy machine is enough for that.
 */
export function ignoringOutages(hf: Holdfast): Holdfast {
  clientInternals(hf).engine.backend.outages.longest = () => 0
  return hf
}
