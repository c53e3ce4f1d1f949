/**
 * The thread that renews leases of a Redis or PostgreSQL store while a main loop cannot: a host of `LeaseStandIn`, with a connection
 * of its own. It is told of boards and pages, and finds what is held in memory that it shares with the main loop.
 * What can go wrong is left to end the thread; the main thread starts another.
 */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { LeaseStandIn } from '../src/backends/lease/background-renewer.ts'
import { openAfterMs } from '../src/backends/lease/lease-policy.ts'
import type { FromKeeper, KeeperData, LeasePlace, ToKeeper } from '../src/backends/lease/lease-thread-messages.ts'
import { RemoteLogin } from '../src/backends/lease/remote-login.ts'
import type { Renewer, RenewerOptions } from '../src/backends/lease/renewer.ts'
import { delay, sharedMonotonic, systemTimers } from '../src/core/clock.ts'
import { isHoldfastError } from '../src/core/errors.ts'
import { systemRandom } from '../src/core/random.ts'

async function openRenewer(place: LeasePlace, options: RenewerOptions): Promise<Renewer> {
  switch (place.kind) {
    case 'redis': {
      const { openRedisRenewer } = await import('../src/backends/redis/jobs/renewer.ts')
      return openRedisRenewer(place, options)
    }
    case 'postgres': {
      const { openPostgresRenewer } = await import('../src/backends/postgres/jobs/lease/renewer.ts')
      return openPostgresRenewer(place, options)
    }
    default:
      return place satisfies never
  }
}

/** A password that was refused may have been the one before. */
const NEXT_PASSWORD_MS = 1_000

/** A store that is away is waited for, however long; one that refuses is not. */
async function reach(place: LeasePlace, options: RenewerOptions): Promise<Renewer> {
  for (;;) {
    try {
      return await openRenewer(place, options)
    } catch (error) {
      if (!isHoldfastError(error)) throw error
      if (error.retryable) continue
      if (options.login === undefined || error.code !== 'STORE_DENIED') throw error
      await delay(NEXT_PASSWORD_MS, options.timers)
    }
  }
}

function run(port: MessagePort, { place, originMs, boards, isAsking }: KeeperData): void {
  const tell = (message: FromKeeper): void => port.postMessage(message)
  const clock = { now: () => Date.now(), monotonic: () => sharedMonotonic() - originMs }
  const remote = new RemoteLogin(() => tell({ kind: 'login' }), systemTimers)
  const login = isAsking ? { login: () => remote.read() } : {}
  const opening = delay(openAfterMs(boards.map(({ terms }) => terms)), systemTimers).then(() =>
    reach(place, { clock, timers: systemTimers, random: systemRandom, ...login }),
  )
  let renewer: Renewer | null = null
  const standIn = new LeaseStandIn({
    clock,
    timers: systemTimers,
    renew: async (request, scope) => (await opening).renew(request, scope),
    renewPartitions: async (request, scope) => (await opening).renewPartitions(request, scope),
  })
  for (const { id, terms, pages, scope } of boards) standIn.add(id, terms, pages, scope)
  const close = async (): Promise<void> => {
    standIn.stop()
    // Without a connection there is nothing to close, and nothing to wait for.
    await renewer?.close()
  }
  opening.then(
    (opened) => {
      renewer = opened
      tell({ kind: 'ready' })
    },
    (error: unknown) => {
      if (!isHoldfastError(error)) throw error
      tell({ kind: 'refused', message: error.message })
      process.exit()
    },
  )
  port.on('message', (message: ToKeeper) => {
    switch (message.kind) {
      case 'board':
        standIn.add(message.id, message.terms, message.pages, message.scope)
        return
      case 'page':
        standIn.addPage(message.id, message.memory)
        return
      case 'end':
        standIn.remove(message.id)
        return
      case 'login':
        remote.heard(message.login)
        return
      case 'close':
        void close().finally(() => process.exit())
        return
      default:
        message satisfies never
    }
  })
}

if (parentPort === null) throw new Error('this file runs as a worker thread only')
run(parentPort, workerData as KeeperData)
