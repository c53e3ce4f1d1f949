/** Finds out whether earlier attempts of a machine's message have stored their finished actions. */
import { headOf } from '../../../rules/steps/checkpoint.ts'
import { isActionsMarker } from '../../../rules/steps/markers.ts'
import type { CallOwner } from '../../attempt/handler-call.ts'

export async function countActionCheckpoints({ env, job }: Pick<CallOwner, 'env' | 'job'>, after = 0): Promise<number> {
  const { steps = [], more = false } = (await env.steps.read({ id: job.id, after })).jobSteps ?? {}
  const count = steps.filter((step) => isActionsMarker(headOf(step).name)).length
  return more ? count + (await countActionCheckpoints({ env, job }, steps.at(-1)?.number)) : count
}
