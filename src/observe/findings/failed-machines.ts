/** Reports machines that ended with the status `error`. Their jobs have completed, so no dead letter shows them. */
import type { EntityKind } from '../../backends/protocol/index.ts'
import { pluralize } from '../explain/wording.ts'
import { type Finding, finding } from './finding.ts'

/** `isComplete` is false if some instances have not been read. */
export function failedMachines({ queue, name }: EntityKind, count: number, isComplete: boolean): readonly Finding[] {
  const text = `${isComplete ? '' : 'at least '}${pluralize(count, 'instance')} of the machine ${name} stopped with an error`
  return count === 0 ? [] : [{ ...finding('machine_failed', 'bad', text, queue), machine: name }]
}
