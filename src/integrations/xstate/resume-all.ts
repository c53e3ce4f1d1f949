/** `resumeAll`: continues all instances of a machine that have the status `error`. */
import type { Holdfast } from '../../client/client.ts'
import { resumeFailed } from '../../client/entities/bulk-event.ts'
import { type EntityListOptions, parseInstanceFilter } from '../../client/entities/entity-list.ts'
import { refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type MachineDefinition, requireMachineDefinition } from './definition.ts'
import { durableActor, requireClient } from './durable-actor.ts'
import type { MachineLike } from './portable-types.ts'
import { sendToPages } from './send-to-all.ts'

/** Options of `resumeAll()`. */
export interface ResumeAllOptions extends Pick<EntityListOptions, 'prefix' | 'state' | 'enteredBefore'> {
  /** Stops the scan, which then rejects with the signal's reason. Instances that it has reached still resume. */
  readonly signal?: AbortSignal | Unset
}

const OPTIONS = new Set(['state', 'enteredBefore', 'prefix', 'signal'])

/**
 * Scans the instances, and calls `actor.resume()` for those that match and have the status `error`. An instance that is
 * active again ignores the message, so the call is safe to repeat.
 */
export async function resumeAll<Machine extends MachineLike>(
  hf: Holdfast,
  definition: MachineDefinition<Machine>,
  options: ResumeAllOptions = {},
): Promise<{ readonly sent: number }> {
  requireClient(hf)
  const entity = requireMachineDefinition(definition)
  refuseUnknown(options, OPTIONS, 'options')
  const isMatch = parseInstanceFilter(entity, { ...options, status: 'error' })
  const resume = (key: string): Promise<unknown> => durableActor(hf, definition, key).resume()
  return sendToPages(hf, entity, options, (records) => resumeFailed(records.filter(isMatch), resume))
}
