/** The stored names by which the rest of Holdfast recognizes a wait for the approval of an agent's tool call. */
import type { JobRecord } from './job.ts'

const SIGNAL_PREFIX = '~approval/'

export const approvalSignal = (approvalId: string): string => SIGNAL_PREFIX + approvalId

export const isApprovalSignal = (name: string | null): name is `${typeof SIGNAL_PREFIX}${string}` =>
  name?.startsWith(SIGNAL_PREFIX) === true

/** True for the job that waits for a chat's server approval, and for the message that carries the decision. */
export const isChatApproval = ({ entity }: Pick<JobRecord, 'entity'>): boolean =>
  entity?.message === 'approval' && entity.task !== undefined

/** The wait is a step named `tool:NAME:CALL:approval`. */
export const toolOfApproval = (step: string): string => /^tool:([^:]+):/.exec(step)?.[1] ?? step
