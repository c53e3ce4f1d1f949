/** Renews leases, reaps expired ones, and probes queues for work. */
import type { AckResult, ExpiredLease, RenewOutcome, Reply, Request } from '../../protocol/index.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { isAnyDependencyDue } from '../dependencies/due-dependencies.ts'
import { type QueueKeys, registryKey } from '../key.ts'
import type { QueueRegistry } from '../queue-registry.ts'
import { bufferOf, hasGoneFlag, hasReleased, listOf, meaningOf, numberOf, optionalText, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, type RedisSession } from '../session.ts'
import { ACK_RESULTS, otherAckArguments } from './ack.ts'
import type { ControlContext } from './control.ts'
import { unpackClaimed } from './definition.ts'
import { nonEmptyQueues } from './non-empty-queues.ts'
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
      const letters = textOf(await session.runNamed('lease_renew', queue, [leaseMs, ...args], hasGoneFlag))
      chunk.forEach(({ index }, place) => {
        outcomes[index] = meaningOf(RENEWED, letters[place])
      })
    }),
  )
  await Promise.all(calls)
  return { outcomes }
}

type Decision = { readonly item: Request<'lease.reap'>['decisions'][number]; readonly local: string }

/** Encodes the arguments of `lease_reap.lua`: how many expired leases to return, and the decisions to apply first. */
function reapArguments(limit: number, decisions: readonly Decision[]): readonly RedisArgument[] {
  return [limit, decisions.length, ...decisions.flatMap(({ item, local }) => otherAckArguments(item, local))]
}

/** Applies the reaper's decisions, then looks for expired leases in all queues of the namespace. */
export async function reap(
  { session, registry, onReady }: ControlContext,
  { decisions, limit }: Request<'lease.reap'>,
): Promise<Reply<'lease.reap'>> {
  const ackResults: AckResult[] = decisions.map(() => 'gone')
  for (const { queue, items } of groupByQueue(decisions, ({ id }) => id)) {
    for (const chunk of chunksOf(items, BATCH.otherAcks, () => 0)) {
      const reply = listOf(await session.end('lease_reap', queue, () => reapArguments(0, chunk)))
      const letters = textOf(reply[0])
      chunk.forEach(({ index }, place) => {
        ackResults[index] = meaningOf(ACK_RESULTS, letters[place])
      })
      // The reaped job has freed its slot, and may be runnable again.
      if (/[ac]/.test(letters)) onReady(queue)
    }
  }
  const expired: ExpiredLease[] = []
  for (const queue of await expiredQueues(session, registry)) {
    if (expired.length >= limit) break
    const reply = listOf(
      await session.end('lease_reap', queue, () => reapArguments(Math.min(BATCH.reads, limit - expired.length), [])),
    )
    if (hasReleased(textOf(reply[0]))) onReady(queue)
    expired.push(...readExpired(reply, queue))
  }
  const dependenciesDue = await isAnyDependencyDue(session, registry)
  return {
    ackResults,
    expired,
    ...session.dependencyQueues.takeFinished(),
    ...(dependenciesDue && { dependenciesDue }),
  }
}

/** On a single server, one probe finds the queues with expired leases, and detects newly registered queues. */
async function expiredQueues(session: RedisSession, registry: QueueRegistry): Promise<readonly string[]> {
  if (session.servers.facts().isCluster) return registry.list()
  const { queues, probes } = await probeAll(session, registry)
  return queues.filter((_queue, index) => {
    const expiresInMs = probes[index]?.expiresInMs ?? null
    return expiresInMs !== null && expiresInMs <= 0
  })
}

interface AllQueues {
  readonly queues: readonly string[]
  readonly probes: readonly QueueProbe[]
}

/** The registry version is read before the queue list, so a list that misses a queue has an outdated version. */
async function probeAll(session: RedisSession, registry: QueueRegistry): Promise<AllQueues> {
  const { remembered } = registry
  const first = await probeLeased(session, remembered?.queues ?? [])
  if (remembered !== null && remembered.mark === first.mark) return first
  const queues = await registry.list()
  registry.remembered = { queues, mark: first.mark }
  return probeLeased(session, queues)
}

async function probeLeased(session: RedisSession, all: readonly string[]): Promise<AllQueues & Probed> {
  const queues = await nonEmptyQueues(session, all, ['leases'])
  return { queues, ...(await probe(session, queues)) }
}

export interface QueueProbe {
  readonly isReady: boolean
  readonly dueInMs: number | null
  readonly expiresInMs: number | null
}

const KEY_ROLES = ['meta', 'fifo', 'ready', 'scheduled', 'retrying', 'leases', 'deadlines', 'parked'] as const
const QUEUES_PER_PROBE = 200

/** For a topic, the runnable jobs are in `heads`. */
const keysToProbe = (keys: QueueKeys): readonly string[] =>
  KEY_ROLES.map((role) => keys.key(role === 'ready' && keys.isTopic ? 'heads' : role))

export interface Probed {
  readonly probes: readonly QueueProbe[]
  /** The registry version. It changes when a queue is added. */
  readonly mark: string
}

/** Probes queues for work, 200 per call. It cannot be used on a cluster, because the keys span hash slots. */
export async function probe(session: RedisSession, queues: readonly string[]): Promise<Probed> {
  const probes: QueueProbe[] = []
  let mark = ''
  const parts = queues.length === 0 ? [[]] : chunksOf(queues, QUEUES_PER_PROBE, () => 0)
  for (const part of parts) {
    const keys = part.flatMap((queue) => keysToProbe(session.keys(queue)))
    const all = [registryKey(session.namespace), ...keys]
    const reply = listOf(await session.servers.run(session.scripts.queue_probe, all, []))
    part.forEach((_queue, index) => {
      const [ready, due, expires] = reply.slice(index * 3, index * 3 + 3)
      probes.push({ isReady: numberOf(ready) === 1, dueInMs: spanOf(due), expiresInMs: spanOf(expires) })
    })
    mark = textOf(reply.at(-1))
  }
  return { probes, mark }
}

function spanOf(reply: RedisReply | undefined): number | null {
  const text = textOf(reply)
  return text === '' ? null : Number(text)
}

/** Decodes expired leases. Corrupt jobs are skipped, because the reaper cannot decide anything about them. */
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
