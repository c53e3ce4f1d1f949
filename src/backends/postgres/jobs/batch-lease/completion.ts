/** Completes jobs with the statements that can finish members of batches and add a batch. */
import type { Row, Step } from '../../../sql/plan.ts'
import { batchMemberOf } from './token.ts'

/** Takes the rows of `job_ack_and_claim`. `claimArgs` is null if the statement should claim nothing. */
export function batchCompletion(completions: readonly Row[], claimArgs: Row | null): Step {
  /** Numbers the batches from 1. Jobs that are leased in their own rows share the entry ''. */
  const batches = new Map<string, number>()
  const rows = completions.map(({ id, token, keep_ms, duration_ms, output, keep_output_ms }) => {
    const member = batchMemberOf(token)
    const batchToken = member?.batch ?? ''
    const batch = batches.get(batchToken) ?? batches.size + 1
    if (batch > batches.size) batches.set(batchToken, batch)
    const row_token = member === null ? token : null
    return { id, row_token, batch, member: member?.ordinal, keep_ms, duration_ms, output, keep_output_ms }
  })
  const ack = rows.every(({ keep_ms }) => keep_ms === 0) ? 'batch_delete' : 'batch_ack'
  const name = claimArgs === null ? ack : (`${ack}_and_claim` as const)
  return { kind: 'read', name, rows, args: { ...claimArgs, batches: [...batches.keys()] } }
}
