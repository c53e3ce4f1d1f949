/**
 * Puts a Cluster under load and checks the result. Two worker processes serve queues on every primary, and each primary
 * has a producer process.
 */
import { writeFileSync } from 'node:fs'
import { defineJob, type Holdfast } from 'holdfast'
import { expect } from 'vitest'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import type { Child } from '../../../support/child.ts'
import { retryUntil } from '../../../support/event.ts'
import { type Dump, Dumper } from '../../../support/redis/dump.ts'
import { recount } from '../../../support/redis/recount/recount.ts'
import { RedisStage } from '../../../support/redis/stage.ts'
import { type RedisCluster, slotOf } from '../../../support/servers/redis-cluster.ts'
import { type Production, producer } from '../../chaos/crew.ts'
import { type Ledger, readLedger, violations } from '../../chaos/ledgers/ledger.ts'

/** Uses the default poll interval, so a start within half a second must come from a wake-up. */
const WORKER = { lease: 2000, reap: 200, concurrency: 4, workMs: 10 } as const
const PRODUCTION = { from: 0, to: 100_000, batch: 4, everyMs: 40 } as const satisfies Production
const task = defineJob<object>('task')

export const slotOfQueue = (namespace: string, queue: string): number =>
  slotOf(new QueueKeys(namespace, queue).key('defs'))

/** Returns a pair of queue names for each primary. */
export async function queuesOfAll(cluster: RedisCluster, namespace: string): Promise<readonly (readonly string[])[]> {
  const queues = new Map<number, string[]>()
  for (let n = 0; [...queues.values()].flat().length < 6; n += 1) {
    const { port } = await cluster.masterOf(slotOfQueue(namespace, `lane${n}`))
    const those = queues.get(port) ?? []
    if (those.length < 2) queues.set(port, [...those, `lane${n}`])
  }
  return [...queues.values()]
}

/** Dumps the namespace from all primaries. */
export async function dumpOf(cluster: Pick<RedisCluster, 'nodes'>, namespace: string): Promise<Dump> {
  const all = new Map<string, Dump extends ReadonlyMap<string, infer C> ? C : never>()
  for (const node of cluster.nodes) {
    if (node.pid === null) continue
    const [role] = (await node.command('ROLE')) as readonly unknown[]
    if (role !== 'master') continue
    const dumper = new Dumper(node.port)
    try {
      for (const [name, column] of await dumper.dump(namespace)) {
        if (all.has(name)) throw new Error(`${name} is on two nodes`)
        all.set(name, column)
      }
    } finally {
      dumper.close()
    }
  }
  return all
}

export class ClusterScene {
  readonly stage = new RedisStage()
  readonly cluster: RedisCluster
  readonly queues: readonly string[]
  readonly hf: Holdfast
  readonly #path: string
  readonly #producers: readonly Child[]

  private constructor(parts: {
    readonly stage: RedisStage
    readonly cluster: RedisCluster
    readonly queues: readonly string[]
    readonly hf: Holdfast
    readonly path: string
    readonly producers: readonly Child[]
  }) {
    this.stage = parts.stage
    this.cluster = parts.cluster
    this.queues = parts.queues
    this.hf = parts.hf
    this.#path = parts.path
    this.#producers = parts.producers
  }

  /**
   * Resolves once every queue has processed jobs. With `isSplit`, each primary's queues get their own worker process.
   */
  static async start(cluster: RedisCluster, url: string, isSplit = false): Promise<ClusterScene> {
    const stage = new RedisStage()
    const { namespace } = stage
    const path = await stage.file('ledger')
    writeFileSync(path, '')
    const pairs = await queuesOfAll(cluster, namespace)
    const queues = pairs.flat()
    const hf = await stage.client(url)
    const seats = isSplit ? pairs : [queues, queues]
    const crew = seats.map((each) => stage.child('crew.mjs', url, path, JSON.stringify({ ...WORKER, queues: each })))
    await Promise.all(crew.map((each) => each.line('ready')))
    const producers = pairs.map((pair, index) => {
      const child = producer(`p${index}`, { url, namespace, ledger: path }, { ...PRODUCTION, queues: pair })
      stage.defer(() => child.kill())
      return child
    })
    const scene = new ClusterScene({ stage, cluster, queues, hf, path, producers })
    await scene.works()
    return scene
  }

  ledger(): Ledger {
    return readLedger(this.#path)
  }

  slotOf(queue: string): number {
    return slotOfQueue(this.stage.namespace, queue)
  }

  startsIn(queue: string): number {
    return [...this.ledger().runs].reduce((sum, [id, runs]) => sum + (id.startsWith(`${queue}/`) ? runs.length : 0), 0)
  }

  /** Returns the milliseconds until `jobs` more jobs of the queue have started. */
  async resumes(queue: string, jobs = 1): Promise<number> {
    const before = this.startsIn(queue)
    const sinceMs = performance.now()
    await retryUntil((see) => see(this.startsIn(queue)) >= before + jobs, `a job of ${queue} starts`)
    return performance.now() - sinceMs
  }

  /** Resolves once every queue has started 20 more jobs. */
  async works(): Promise<void> {
    await Promise.all(this.queues.map((queue) => this.resumes(queue, 20)))
  }

  /** Stops the producers, waits for the last job, and checks all invariants. */
  async settle(): Promise<void> {
    for (const each of this.#producers) each.send('stop')
    await Promise.all(this.#producers.map((each) => each.line('done')))
    await retryUntil(async (see) => {
      const { counts, total } = await this.hf.stats()
      return see(counts.completed) === total
    }, 'all jobs are done')
    expect(this.ledger().accepted.size).toBeGreaterThan(0)
    expect(await violations(this.hf, this.ledger(), WORKER.lease)).toEqual([])
    expect(recount(await dumpOf(this.cluster, this.stage.namespace), this.stage.namespace)).toEqual([])
  }

  /**
   * Returns the time from enqueue to start on an idle worker, for the slowest queue. Takes the best of three rounds
   * because the machine may be busy.
   */
  async wakeUpMs(): Promise<number> {
    const rounds: number[] = []
    for (let round = 0; round < 3; round += 1) rounds.push(await this.#longestStart())
    return Math.min(...rounds)
  }

  async #longestStart(): Promise<number> {
    let longest = 0
    for (const queue of this.queues) {
      const sinceMs = performance.now()
      const { id } = await this.hf.enqueue(task, {}, { queue })
      await retryUntil(() => this.ledger().runs.has(id), 'an idle worker starts it')
      longest = Math.max(longest, performance.now() - sinceMs)
    }
    return longest
  }
}
