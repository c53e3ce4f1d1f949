/** Selects the instances of a machine by state and status. */
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import type { EntityHeader } from './header.ts'
import { findVisit, type StateFilter } from './state-visits.ts'

export type InstanceFilter = (record: Pick<EntityHeader, 'machine'>) => boolean

const STATUSES = ['active', 'done', 'error', 'stopped']

export function instanceFilter(state: StateFilter | null, status: string | undefined): InstanceFilter {
  if (status !== undefined && !STATUSES.includes(status))
    throw invalidArgument('status', `expected one of ${STATUSES.join(', ')}; got ${show(status)}`)
  return ({ machine }) => (!state || findVisit(machine, state) !== undefined) && (!status || machine?.status === status)
}
