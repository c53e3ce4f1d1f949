/** Leases between claim and settlement: renewed, and taken back when they have run out. */
import type { AckResult, ExpiredLease, RenewOutcome, Reply, Request } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { isAnyLinkDue } from '../dependencies/due-dependencies.ts'
import { type QueueKeys, registryKey } from '../key.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { bufferOf, hasGone, listOf, meaningOf, numberOf, optionalText, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, type RedisSession } from '../session.ts'
import { ACK_RESULTS, otherArguments } from './ack.ts'
import type { ControlContext } from './control.ts'
import { unpackClaimed } from './definition.ts'
import { occupied } from './non-empty-queues.ts'
import { parseRun, parseTerms } from './record.ts'

const RENEWED: Readonly<Record<string, RenewOutcome>> = {
  r: 'renewed',
  c: 'cancelRequested',
  l: 'leaseLost',
  g: 'gone',
}

export async function renew(
  session: RedisSession,
  { leases, leaseMs }: Request<'lease.renew'>,
): Promise<Reply<'lease.renew'>> {
  const outcomes: RenewOutcome[] = leases.map(() => 'gone')
  const calls = groupByQueue(leases, ({ id }) => id).flatMap(({ queue, items }) =>
    chunksOf(items, BATCH.leases, () => 0).map(async (chunk) => {
      const args = chunk.flatMap(({ item, local }) => [local, item.token])
      const letters = textOf(await session.runNamed('lease_renew', queue, [leaseMs, ...args], hasGone))
      chunk.forEach(({ index }, place) => {
        outcomes[index] = meaningOf(RENEWED, letters[place])
      })
    }),
  )
  await Promise.all(calls)
  return { outcomes }
}

/** All queues of the namespace, those of the decisions first. */
export async function reap(
  { session, registry, onReady }: ControlContext,
  { decisions, limit }: Request<'lease.reap'>,
): Promise<Reply<'lease.reap'>> {
  const ackResults: AckResult[] = decisions.map(() => 'gone')
  for (const { queue, items } of groupByQueue(decisions, ({ id }) => id)) {
    for (const chunk of chunksOf(items, BATCH.otherAcks, () => 0)) {
      const args = chunk.flatMap(({ item, local }) => otherArguments(item, local))
      const reply = listOf(await session.end('lease_reap', queue, () => [0, args.length / 10, ...args]))
      const letters = textOf(reply[0])
      chunk.forEach(({ index }, place) => {
        ackResults[index] = meaningOf(ACK_RESULTS, letters[place])
      })
      // What ran counts no more, and what is requeued can be taken.
      if (/[ac]/.test(letters)) onReady(queue)
    }
  }
  const expired: ExpiredLease[] = []
  for (const queue of await expiredQueues(session, registry)) {
    if (expired.length >= limit) break
    const reply = listOf(
      await session.end('lease_reap', queue, () => [Math.min(BATCH.reads, limit - expired.length), 0]),
    )
    expired.push(...readExpired(reply, queue))
  }
  const dependenciesDue = await isAnyLinkDue(session, registry)
  return { ackResults, expired, ...session.links.news(), ...(dependenciesDue && { dependenciesDue }) }
}

/** On one server a single look tells which queues have a lease that ran out, and whether there are queues that are not known here. */
async function expiredQueues(session: RedisSession, registry: QueueRegistry): Promise<readonly string[]> {
  if (session.servers.facts().isCluster) return registry.list()
  const { queues, looks } = await lookAtAll(session, registry)
  return queues.filter((_queue, index) => {
    const expiresInMs = looks[index]?.expiresInMs ?? null
    return expiresInMs !== null && expiresInMs <= 0
  })
}

interface AllQueues {
  readonly queues: readonly string[]
  readonly looks: readonly QueueLook[]
}

/** The mark was read before the list, so a list that lacks a queue has an old one. */
async function lookAtAll(session: RedisSession, registry: QueueRegistry): Promise<AllQueues> {
  const { remembered } = registry
  const first = await lookAtLeased(session, remembered?.queues ?? [])
  if (remembered !== null && remembered.mark === first.mark) return first
  const queues = await registry.list()
  registry.remembered = { queues, mark: first.mark }
  return lookAtLeased(session, queues)
}

async function lookAtLeased(session: RedisSession, all: readonly string[]): Promise<AllQueues & Probed> {
  const queues = await occupied(session, all, ['leases'])
  return { queues, ...(await probe(session, queues)) }
}

export interface QueueLook {
  readonly isReady: boolean
  readonly dueInMs: number | null
  readonly expiresInMs: number | null
}

const LOOKED_AT = ['meta', 'fifo', 'ready', 'scheduled', 'retrying', 'leases', 'deadlines', 'parked'] as const
const QUEUES_A_PROBE = 200

/** Of a topic its heads are what may be ready. */
const keysToLookAt = (keys: QueueKeys): readonly string[] =>
  LOOKED_AT.map((role) => keys.key(role === 'ready' && keys.isTopic ? 'heads' : role))

export interface Probed {
  readonly looks: readonly QueueLook[]
  /** Another one than before: a queue was added since. */
  readonly mark: string
}

/** What many queues of one server could give, in one call each 200. Not for Clusters: the keys have many tags. */
export async function probe(session: RedisSession, queues: readonly string[]): Promise<Probed> {
  const looks: QueueLook[] = []
  let mark = ''
  const parts = queues.length === 0 ? [[]] : chunksOf(queues, QUEUES_A_PROBE, () => 0)
  for (const part of parts) {
    const keys = part.flatMap((queue) => keysToLookAt(session.keys(queue)))
    const all = [registryKey(session.namespace), ...keys]
    const reply = listOf(await session.servers.run(session.scripts.queue_probe, all, []))
    part.forEach((_queue, index) => {
      const [ready, due, expires] = reply.slice(index * 3, index * 3 + 3)
      looks.push({ isReady: numberOf(ready) === 1, dueInMs: spanOf(due), expiresInMs: spanOf(expires) })
    })
    mark = textOf(reply.at(-1))
  }
  return { looks, mark }
}

function spanOf(reply: RedisReply | undefined): number | null {
  const text = textOf(reply)
  return text === '' ? null : Number(text)
}

/** Of what the script could read; nothing can be decided about the rest. */
function readExpired(reply: readonly RedisReply[], queue: string): readonly ExpiredLease[] {
  const now = numberOf(reply[1])
  const [ids = [], expiries, definitions, runs, terms] = reply.slice(2).map(listOf)
  return ids.flatMap((id, index) => {
    try {
      const { maxAttempts, maxCrashes } = unpackClaimed(bufferOf(definitions?.[index]))
      const run = parseRun(textOf(runs?.[index]))
      const termsText = optionalText(terms?.[index])
      return {
        id: `${queue}/${textOf(id)}`,
        token: run.token,
        workerId: run.workerId ?? '',
        attempt: run.attempts,
        maxAttempts: termsText === null ? maxAttempts : parseTerms(termsText).maxAttempts,
        crashes: run.crashes,
        maxCrashes,
        cancelRequested: run.state === 'X',
        startedAt: run.startedAt ?? now,
        expiredForMs: now - numberOf(expiries?.[index]),
      }
    } catch {
      return []
    }
  })
}
