/**
 * Workers before 0.8.0 cannot decode errors, so a failure hook or a `catch` around a step would act on the placeholder.
 * Errors therefore stay plain while such a worker runs, like those that it stores itself.
 */
import type { JobUpdate, MessageType, Request } from '../../backends/protocol/index.ts'
import { isFailedStep } from './stored-errors.ts'

const hasFailedStep = (update: JobUpdate | undefined): boolean => update?.steps?.some(isFailedStep) === true

/** Returns true if the request stores an error that a handler may read later. */
export function storesError(type: MessageType, request: unknown): boolean {
  if (type === 'job.update') return (request as Request<typeof type>).updates.some(hasFailedStep)
  if (type === 'job.enqueue')
    return (request as Request<typeof type>).jobs.some(({ steps }) => steps?.some(isFailedStep))
  if (type === 'job.cancel') return Boolean((request as Request<typeof type>).dead)
  if (type !== 'job.ackAndClaim') return false
  return (request as Request<typeof type>).acks.some((ack) => 'failure' in ack || hasFailedStep(ack.update))
}
