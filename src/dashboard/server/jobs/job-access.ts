/** Which jobs somebody may see, and what is said of all others. */
import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import type { JobId } from '../../../core/job.ts'
import type { Ability } from '../../api.ts'
import type { Access, Asked } from '../context.ts'

/** Where the dashboard keeps what it does for people, as jobs of its own. */
export const OPERATIONS_QUEUE = 'holdfast.operations'
/** `holdfast doctor` tries there whether it may write; some stores remember the queue. */
const DOCTOR_QUEUE = 'holdfast.doctor'

export const isOwnQueue = (queue: string): boolean => queue === OPERATIONS_QUEUE || queue === DOCTOR_QUEUE

export const maySee = ({ queues }: Access, queue: string): boolean => queues === null || queues.includes(queue)

/** The job that the address names. Throws JOB_NOT_FOUND also where its queue may not be seen. */
export function jobIdOf({ params, access }: Asked): JobId {
  const { queue = '', id = '' } = params
  if (!maySee(access, queue)) throw noSuchJob(`${queue}/${id}`)
  return `${queue}/${id}`
}

export const noSuchJob = (id: string): HoldfastError =>
  new HoldfastError(
    'JOB_NOT_FOUND',
    'no job has this id: ended jobs are removed when their time is over, completed and cancelled ones after 7 days unless the retention of the application says otherwise',
    { details: { jobId: id } },
  )

export function requireAbility({ access }: Asked, ability: Ability): void {
  if (access.can.has(ability)) return
  throw new HoldfastError('FORBIDDEN', `you may not do this (${ability}); the application decides who may`, {
    details: { ability },
  })
}

/** A whole number in the query. */
export function numberIn(query: URLSearchParams, name: string, range: { min: number; max: number; usual: number }) {
  const text = query.get(name)
  if (text === null || text === '') return range.usual
  const number = Number(text)
  if (Number.isInteger(number) && number >= range.min && number <= range.max) return number
  throw invalidArgument(name, `expected a whole number from ${range.min} to ${range.max}`)
}
