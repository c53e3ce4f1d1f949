/**
 * Exports the idempotency keys of jobs that a nearly full server has deleted early (see history_delete.lua). Other stores
 * keep a key only with its job, so each key becomes a completed job without values, which expires with the key.
 */
import { DEFAULTS } from '../../../core/options/config.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { RunState } from '../../../lua/key-map/records.ts'
import type { MovedJob } from '../../protocol/index.ts'
import { DELETED_TYPE } from '../../shared/key-holder.ts'
import { decodeJob } from '../jobs/read.ts'
import type { Slot } from './slot.ts'

/** Only jobs with the default retention are deleted early, which tells when they finished. */
const RETENTION_MS = DEFAULTS.keepCompletedMs

function placeholder(slot: Slot, id: string, idempotencyKey: string, keepUntil: number): MovedJob {
  const at = keepUntil - RETENTION_MS
  const definition = Buffer.from(`${at} 0 0  \n${DELETED_TYPE}\n${JSON.stringify({ idempotencyKey })}\n`)
  const [run, empty] = [Buffer.from(`${RunState.COMPLETED}1:unknown|1|0|0|${at},${at},${at}|0|`), Buffer.alloc(0)]
  const row = [definition, run, empty, null, null, null, null, null, null, empty, 0]
  const { job, attempts } = decodeJob({ id: slot.fullId(id), queue: slot.name, placement: null }, row)
  return Object.assign(job, { leaseExpiresAt: undefined, history: attempts, keepUntil })
}

export async function* exportKeptKeys(slot: Slot): AsyncGenerator<readonly MovedJob[]> {
  if ((await slot.count('HLEN', Key.idempotency_keys)) === 0) return
  for await (const page of slot.members(Key.job_expiry)) {
    const ids = page.map(([id]) => id)
    const [runs, keys] = await Promise.all([slot.fields(Key.runs, ids), slot.texts(Key.idempotency_keys, ids)])
    yield page.flatMap(([id, keepUntil], index) => {
      const key = keys[index]
      return key && runs[index] === null ? placeholder(slot, id, key, keepUntil) : []
    })
  }
}
