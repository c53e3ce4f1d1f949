/** Protocol calls on the sequence 'k' of the default queue. */
import type { Backend } from '#dist/src/backends/backend.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { idsOf } from '../../support/keys.ts'
import { claim, claimOne, complete, definition, sendAck } from '../../support/protocol.ts'

export const sequenced = (fields: Partial<JobDefinition> = {}) => definition({ sequence: 'k', ...fields })
export const members = async (raw: Backend) =>
  (await raw.call('sequence.get', { queue: 'default', key: 'k', limit: 100 })).ids
export const ready = async (raw: Backend) => idsOf(await claim(raw, { limit: 50 }))
export const runNext = async (raw: Backend) => {
  const job = await claimOne(raw)
  await sendAck(raw, { ...complete(job), retentionMs: 0 })
  return job.id
}
