/**
 * Compares job dependencies on Redis with the memory store, using random graphs that finish in every possible way. The
 * graphs cover dependencies stored both in job records and in separate sets. Both stores use the same clock and must
 * have the same job states after each step.
 */

import { afterAll, beforeAll, expect, test } from 'vitest'
import { MemoryStore } from '#dist/src/backends/memory/store.js'
import type {
  Ack,
  FinishedParent,
  MessageType,
  ParentNotification,
  Reply,
  Request,
} from '#dist/src/backends/protocol/index.js'
import { isTerminal, type JobDefinition, type JobId, type ParentPolicy } from '#dist/src/core/job.js'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { LOST_AFTER_MS, notificationOf, notificationsFrom } from '../../../support/dependencies.ts'
import { fc } from '../../../support/fast-check.ts'
import { claimOf, definition } from '../../../support/protocol.ts'
import { Dumper } from '../../../support/redis/dump.ts'
import { recount } from '../../../support/redis/recount/recount.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { MODEL_OPTIONS, MODEL_TIMEOUT_MS } from '../model/store/store-commands.ts'
import { openSubject } from './model-subject.ts'

let clock: ServerClock
let server: RedisServer
let dumper: Dumper

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
  dumper = new Dumper(server.port)
})
afterAll(async () => {
  dumper.close()
  await server.stop()
  await clock.remove()
})

type Call = <T extends MessageType>(type: T, request: Request<T>) => Promise<Reply<T>>

/** Drives one store as a client and a worker would. */
class Side {
  readonly call: Call
  private readonly tokens = new Map<JobId, string>()

  constructor(call: Call) {
    this.call = call
  }

  /** Stores a graph as a client does: first registers the children with parents outside the batch. */
  async store(jobs: readonly JobDefinition[], parts: number): Promise<void> {
    const own = new Set(jobs.map(({ id }) => id))
    const dependencies = jobs.flatMap(({ id, after }) =>
      (after?.parents ?? []).map((parent) => ({ parent, child: id })),
    )
    const foreign = dependencies.filter(({ parent }) => !own.has(parent))
    if (foreign.length > 0) await this.call('dependency.create', { dependencies: foreign })
    const size = Math.ceil(jobs.length / parts)
    for (let from = 0; from < jobs.length; from += size)
      await this.call('job.enqueue', { jobs: jobs.slice(from, from + size), resend: false })
    await this.answer(foreign)
  }

  /** Claims all ready jobs and sends the acks that `endOf` returns. */
  async work(endOf: (id: JobId, token: string) => Ack | null): Promise<void> {
    const claims = [claimOf({ queues: ['a', 'b'], limit: 200 })]
    for (const { jobs } of (await this.call('job.ackAndClaim', { acks: [], claims, resend: false })).claimResults)
      for (const { id, token } of jobs) this.tokens.set(id, token)
    const acks = [...this.tokens].sort().flatMap(([id, token]) => endOf(id, token) ?? [])
    for (const { id } of acks) this.tokens.delete(id)
    const reply = await this.call('job.ackAndClaim', { acks, claims: [], resend: false })
    await this.notifyChildren(reply.finishedParents)
  }

  /** Notifies the children of finished parents, as `DependencyResolver` does. */
  async notifyChildren(parents: readonly FinishedParent[] = []): Promise<void> {
    for (let ended = parents; ended.length > 0; ) {
      await this.send(ended.flatMap(notificationsFrom))
      ended = (await this.call('dependency.due', { notified: ended, forget: [], limit: 100 })).pendingParents
    }
  }

  async look(): Promise<void> {
    const {
      pendingParents: ended,
      polls,
      expiring,
    } = await this.call('dependency.due', { notified: [], forget: [], limit: 100 })
    await this.notifyChildren(ended)
    await this.answer(polls.flatMap(({ child, parents }) => parents.map((parent) => ({ parent, child }))))
    const free: JobId[] = []
    for (const { parent, children } of expiring) {
      const { states } = await this.call('job.states', { ids: children })
      if (states.every((state) => state === null || isTerminal(state))) free.push(parent)
    }
    if (free.length > 0) await this.call('dependency.due', { notified: [], forget: free, limit: 0 })
  }

  private async answer(dependencies: readonly { readonly parent: JobId; readonly child: JobId }[]): Promise<void> {
    if (dependencies.length === 0) return
    const { parents } = await this.call('dependency.create', { dependencies })
    await this.send(
      dependencies.flatMap(({ parent, child }, index) => {
        const standing = parents[index] ?? null
        if (standing !== null && !isTerminal(standing.state)) return []
        const ended = standing === null ? 'missing' : standing.state === 'completed' ? 'completed' : 'failed'
        return notificationOf(parent, child, ended)
      }),
    )
  }

  private async send(notifications: readonly ParentNotification[]): Promise<void> {
    if (notifications.length > 0)
      await this.notifyChildren(
        (await this.call('dependency.notify', { notifications, lostAfterMs: LOST_AFTER_MS })).finishedParents,
      )
  }

  /**
   * Returns the comparable state of each job. Stores may differ in when they remove a parent that no child needs any
   * more.
   */
  async seen(all: readonly JobDefinition[]): Promise<readonly unknown[]> {
    const { jobs } = await this.call('job.get', { ids: all.map(({ id }) => id) })
    const isOver = (at: number): boolean => isTerminal(jobs[at]?.state ?? 'completed')
    return all.map(({ id }, at) => {
      const job = jobs[at] ?? null
      const isFree = all.every(({ after }, child) => after?.parents.includes(id) !== true || isOver(child))
      if (job === null || (job.state === 'completed' && isFree)) return isFree ? 'over' : null
      const { state, output, blockingParents = [], children } = job
      return { state, output, blockingParents: [...blockingParents].sort(), ...(!isOver(at) && { children }) }
    })
  }
}

const index = fc.nat(1_000)
const node = fc.record({
  queue: fc.constantFrom('a', 'a', 'a', 'a', 'a', 'a', 'b'),
  parents: fc.array(index, { maxLength: 3 }),
  /** Picks a parent from an earlier graph. */
  foreign: fc.option(index, { freq: 6 }),
  policy: fc.constantFrom<ParentPolicy[]>('cancel', 'cancel', 'run', 'wait'),
  delayMs: fc.constantFrom(0, 0, 0, 500),
})
const ends = fc.array(fc.constantFrom('gone', 'gone', 'gone', 'kept', 'kept', 'dead', 'later'), {
  minLength: 5,
  maxLength: 5,
})
const step = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.record({
      graph: fc.array(node, { minLength: 2, maxLength: 12 }),
      parts: fc.constantFrom(1, 1, 1, 2),
    }),
  },
  { weight: 5, arbitrary: fc.record({ ends }) },
  { weight: 1, arbitrary: fc.record({ cancel: index }) },
  { weight: 1, arbitrary: fc.record({ remove: index }) },
  { weight: 2, arbitrary: fc.record({ wait: fc.constantFrom(1, 600, 3_000, 70_000) }) },
)

function settlementOf(id: JobId, token: string, how: string | undefined): Ack | null {
  if (how === 'later' || how === undefined) return null
  const failure = { code: 'NO', message: 'no' }
  if (how === 'dead')
    return { kind: 'dead', id, token, durationMs: 1, retentionMs: null, code: 'NO', failure, crashes: 0 }
  return {
    kind: 'complete',
    id,
    token,
    durationMs: 1,
    retentionMs: how === 'gone' ? 0 : null,
    outputRetentionMs: null,
    output: '"done"',
  }
}

type Step = typeof step extends fc.Arbitrary<infer T> ? T : never

async function take(asked: Step, sides: readonly Side[], known: JobDefinition[]): Promise<void> {
  const ids = known.map(({ id }) => id)
  const pick = (at: number): JobId | undefined => ids[at % Math.max(1, ids.length)]
  if ('graph' in asked) {
    const jobs: JobDefinition[] = []
    const [{ states = [] } = {}] = await Promise.all(sides.slice(0, 1).map((side) => side.call('job.states', { ids })))
    const isOpen = (id: JobId): boolean => [states[ids.indexOf(id)] ?? 'completed'].every((state) => !isTerminal(state))
    for (const { queue, parents, foreign, policy, delayMs } of asked.graph) {
      const near = jobs.length === 0 ? [] : parents.map((at) => jobs[at % jobs.length]?.id ?? '')
      const far = foreign === null ? undefined : pick(foreign)
      const all = [...new Set([...near, ...(far !== undefined && isOpen(far) ? [far] : [])])]
      jobs.push(definition({ queue, delayMs, ...(all.length > 0 && { after: { parents: all, onFailure: policy } }) }))
    }
    const withChildren = jobs.map((job) => {
      const children = jobs.flatMap(({ id, after }) => (after?.parents.includes(job.id) === true ? [id] : []))
      return children.length === 0 ? job : { ...job, children }
    })
    for (const side of sides) await side.store(withChildren, asked.parts)
    known.push(...jobs)
  } else if ('ends' in asked) {
    const settle = (id: JobId, token: string) =>
      settlementOf(id, token, asked.ends[ids.indexOf(id) % asked.ends.length])
    for (const side of sides) await side.work(settle)
  } else if ('wait' in asked) {
    clock.advance(asked.wait)
    for (const side of sides) await side.look()
  } else {
    const id = pick('cancel' in asked ? asked.cancel : asked.remove)
    if (id === undefined) return
    for (const side of sides) {
      if ('cancel' in asked)
        await side.notifyChildren(
          (await side.call('job.cancel', { ids: [id], force: true, retentionMs: null })).finishedParents,
        )
      else await side.call('job.remove', { ids: [id] })
      await side.look()
    }
  }
}

test(
  `processes random graphs like the memory store, seed ${MODEL_OPTIONS.seed}`,
  () =>
    fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 4, maxLength: 14 }), async (steps) => {
        const subject = await openSubject(server.url, clock)
        try {
          const memory = new MemoryStore({ now: () => clock.now(), monotonic: () => clock.now() })
          const handlers = memory.handlers as unknown as Record<string, (request: unknown) => unknown>
          const sides = [
            new Side(async (type, request) => handlers[type]?.(request) as never),
            new Side((type, request) => subject.call(type, request)),
          ] as const
          const known: JobDefinition[] = []
          for (const [at, asked] of steps.entries()) {
            await take(asked, sides, known)
            const [expected, actual] = await Promise.all(sides.map((side) => side.seen(known)))
            expect(actual, `step ${at} of ${JSON.stringify(steps)}`).toEqual(expected)
            expect(recount(await dumper.dump(subject.namespace), subject.namespace)).toEqual([])
          }
        } finally {
          await subject.close()
        }
      }),
      {
        ...MODEL_OPTIONS,
        numRuns: Math.ceil(MODEL_OPTIONS.numRuns / 3),
        endOnFailure: process.env.HOLDFAST_SHRINK === undefined,
      },
    ),
  MODEL_TIMEOUT_MS,
)
