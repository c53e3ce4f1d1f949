/**
 * Reads the definitions that a claim script left out of its reply. Lua copies and hashes every string that it touches,
 * which blocks Redis several times as long as a plain `HGET` does. The input of a leased job cannot be edited, so the
 * read need not be atomic with the claim.
 */
import { HoldfastError } from '../../../core/errors.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { asUnknownOutcome, isNotDone } from '../../shared/partial-outcome.ts'
import type { RedisReply } from '../connection/servers.ts'
import { listOf, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

/** Positions in the reply that `job_ack_and_claim.lua` describes. */
const IDS = 4
const DEFINITIONS = 5

/** The script puts the size of a large definition in its place, and does so only if the first one is large. */
export const lacksDefinitions = (reply: readonly RedisReply[]): boolean =>
  typeof listOf(reply[DEFINITIONS])[0] === 'number'

/** The jobs are already leased, so a failure has an unknown outcome. The resent claim then finds them by its nonce. */
export async function withDefinitions(
  session: RedisSession,
  queue: string,
  reply: readonly RedisReply[],
): Promise<readonly RedisReply[]> {
  const key = session.keys(queue).key(Key.definitions)
  const read = async (size: RedisReply, index: number): Promise<RedisReply> => {
    if (typeof size !== 'number') return size
    const id = textOf(listOf(reply[IDS])[index])
    const definition = await session.servers.command('HGET', key, [key, id])
    if (definition !== null) return definition
    throw new HoldfastError('STORE_UNAVAILABLE', `Redis did not return the input of the claimed job ${queue}/${id}`, {
      details: { outcome: 'unknown' },
    })
  }
  try {
    return reply.with(DEFINITIONS, await Promise.all(listOf(reply[DEFINITIONS]).map(read)))
  } catch (error) {
    throw isNotDone(error) ? asUnknownOutcome(error) : error
  }
}
