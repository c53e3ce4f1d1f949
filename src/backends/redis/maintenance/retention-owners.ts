/**
 * The ages that workers have recorded for their job types (see `retention-messages.ts`). They are in each queue's own
 * slot, where the scripts that finish jobs can read them. A separate list names those queues, because every reaper
 * polls the queues of the registry, and these may be empty.
 */
import { groupBy } from '../../../core/values/chunks.ts'
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import {
  OWNER_ACTIVE_MS,
  OWNER_RETENTION_MS,
  type Reply,
  type Request,
  type StoredOwner,
} from '../../protocol/index.ts'
import { namespaceKey, QueueKeys } from '../key.ts'
import { listOf, numberOf, textOf } from '../reply.ts'
import { BATCH, type RedisSession } from '../session.ts'
import { recordTypes } from './type-records.ts'

type Owner = Omit<StoredOwner, 'expiresAt'>

/** See owner_ages.lua. */
const LINE = /^(\d+) (\d*) ([01]) (\d*) ([^\n]*)/gm

const withoutExpiry = ({ cancelledMs, isCancelledSet, deadMs, type }: Owner): string =>
  [cancelledMs, Number(isCancelledSet), deadMs, type].join(' ')

export const formatOwners = (owners: readonly StoredOwner[]): string =>
  owners.map((owner) => `${owner.expiresAt} ${withoutExpiry(owner)}`).join('\n')

export const parseOwners = (text: string): StoredOwner[] =>
  Array.from(text.matchAll(LINE), ([, expiresAt, cancelled, isSet, dead, type = '']) => ({
    type,
    expiresAt: Number(expiresAt),
    cancelledMs: cancelled ? Number(cancelled) : null,
    isCancelledSet: isSet === Flag.ON,
    deadMs: dead ? Number(dead) : null,
  }))

async function writeOwners(session: RedisSession, queue: string, owners: readonly Owner[]): Promise<number> {
  const { servers, scripts, namespace } = session
  const keys = new QueueKeys(namespace, queue).of(scripts.owner_record)
  const args = [OWNER_RETENTION_MS, OWNER_ACTIVE_MS, ...owners.map(withoutExpiry)]
  return numberOf(await servers.run(scripts.owner_record, keys, args))
}

export async function recordOwners(
  session: RedisSession,
  { owners, types = [] }: Request<'retention.record'>,
): Promise<Reply<'retention.record'>> {
  const { servers, scripts, namespace } = session
  const byQueue = groupBy(owners, ({ queue }) => queue)
  const [listed] = await Promise.all([
    session.runShared('owner_queues', [OWNER_RETENTION_MS, BATCH.reads, ...byQueue.keys()]),
    recordTypes(session, types),
    ...[...byQueue].map(([queue, each]) => writeOwners(session, queue, each)),
  ])
  const [now, expiredQueues] = listOf(listed)
  const prune = async (queue: string): Promise<void> => {
    if (session.isDown(queue) || (await writeOwners(session, queue, [])) > 0) return
    await servers.run(scripts.queue_forget, [namespaceKey(namespace, Key.owner_queues)], [queue, textOf(now)])
  }
  await Promise.all(listOf(expiredQueues).map(textOf).map(prune))
  return {}
}
