/**
 * Deploys the current build over the previous release and rolls it back, on each store and under continuous load. The
 * two builds must work side by side, and the rollback must need no restore.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as current from 'holdfast'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { blobApp, connectBoth, importBuild, large } from '../../released/blob-app.mjs'
import { importFrom } from '../../released/import-from.mjs'
import runAgent from '../../support/ai/structured-agent.mjs'
import { Child } from '../../support/child.ts'
import { eventually, retryUntil } from '../../support/event.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { silent } from '../../support/silent.ts'
import type { ChaosStore } from '../chaos/processes.suite.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { CURRENT_DIST } from '../stores/released/use-release.ts'
import { closedRedis } from './closed-redis.ts'
import { BLOCKING_PARTS, PARTS } from './deploy-app.mjs'
import { previousPageSuite } from './previous-page.ts'

const SCRIPT = new URL('./deploy-process.mjs', import.meta.url).href
const DEPLOYS_MS = 400_000
const NAMESPACE = 'deploy'

type Kind = keyof typeof PARTS

/** A line of the ledger. `by` is the name of the writer's deployment. */
type Entry = { readonly id: string; readonly by: string } & (
  | { readonly event: 'accepted'; readonly kind: Kind; readonly isHeld: boolean }
  | { readonly event: 'held' }
  | { readonly event: 'ran'; readonly part: string }
)

/** A piece of work that a producer has submitted, with the parts that have run. */
interface Work {
  readonly id: string
  readonly kind: Kind
  readonly producer: string
  readonly isHeld: boolean
  readonly hasReachedHold: boolean
  readonly parts: readonly string[]
  /** The deployment that ran each part. */
  readonly workers: readonly string[]
}

function readWork(ledger: string): readonly Work[] {
  const lines = readFileSync(ledger, 'utf8').split('\n').slice(0, -1)
  const entriesById = new Map<string, Entry[]>()
  for (const entry of lines.map((line): Entry => JSON.parse(line)))
    entriesById.set(entry.id, [...(entriesById.get(entry.id) ?? []), entry])
  return [...entriesById].flatMap(([id, entries]) => {
    const accepted = entries.find((entry) => entry.event === 'accepted')
    if (accepted?.event !== 'accepted') return []
    const runs = entries.flatMap((entry) => (entry.event === 'ran' ? [entry] : []))
    return {
      id,
      kind: accepted.kind,
      producer: accepted.by,
      isHeld: accepted.isHeld,
      hasReachedHold: entries.some(({ event }) => event === 'held'),
      parts: runs.map(({ part }) => part),
      workers: runs.map(({ by }) => by),
    }
  })
}

const isFinished = ({ kind, parts }: Work): boolean => parts.length >= PARTS[kind].length

function hasRunOnceInOrder({ kind, parts }: Work): boolean {
  if (kind === 'burst') return String([...parts].sort()) === String([...PARTS.burst].sort())
  return String(parts) === String(PARTS[kind])
}

/** A worker and a producer of one build. */
interface Deployment {
  readonly name: string
  readonly worker: Child
  readonly producer: Child
}

/** The processes of an application on one store. */
class Fleet {
  readonly #children: Child[] = []

  constructor(
    private readonly store: ChaosStore,
    private readonly ledger: string,
    private readonly kinds: readonly Kind[],
  ) {}

  /** Refused calls and error logs. */
  get errors(): string {
    return this.#children.map(({ errors }) => errors).join('')
  }

  async start(role: 'worker' | 'producer', name: string, dist: string): Promise<Child> {
    const child = new Child(SCRIPT, [this.store.url, NAMESPACE, this.ledger, role, name], { HOLDFAST_DIST: dist })
    this.#children.push(child)
    await child.line('ready')
    return child
  }

  async stop(child: Child): Promise<void> {
    child.send('stop')
    await child.line('stopped')
  }

  async kill(): Promise<void> {
    await Promise.all(this.#children.map((child) => child.kill()))
  }

  /** Waits until `findMissing` returns nothing, and fails early if a process reports an error. */
  async until(what: string, findMissing: (work: readonly Work[]) => readonly string[]): Promise<void> {
    await retryUntil((see) => see(findMissing(readWork(this.ledger))).length === 0 || this.errors !== '', what)
    expect(this.errors, what).toBe('')
  }

  untilEveryKind(what: string, matches: (work: Work) => boolean): Promise<void> {
    return this.until(what, (all) => this.kinds.filter((kind) => !all.some((w) => w.kind === kind && matches(w))))
  }

  /** Waits until `worker` alone has run a piece of each kind of work from `producer`. */
  untilServed(worker: string, producer: string): Promise<void> {
    return this.untilEveryKind(
      `the ${worker} worker finishes work of the ${producer} producer`,
      (work) => work.producer === producer && isFinished(work) && work.workers.every((name) => name === worker),
    )
  }

  /** Replaces the processes of `from` one by one. The order gives each worker a time alone with both producers. */
  async deploy(from: Deployment, name: string, dist: string): Promise<Deployment> {
    const isHandedOver = (work: Work) => work.isHeld && work.producer === from.name
    from.producer.send('hold')
    await this.untilEveryKind(`the ${from.name} worker holds work`, (work) => isHandedOver(work) && work.hasReachedHold)

    const producer = await this.start('producer', name, dist)
    await this.untilServed(from.name, name)

    const worker = await this.start('worker', name, dist)
    await this.until('both workers share a piece of work', (all) =>
      all.some(({ workers }) => workers.includes(from.name) && workers.includes(name)) ? [] : ['shared work'],
    )

    await this.stop(from.worker)
    producer.send('resume')
    await this.untilEveryKind(`the ${name} worker finishes held work`, (work) => isHandedOver(work) && isFinished(work))
    for (const { id, kind, workers } of readWork(this.ledger).filter(isHandedOver)) {
      if (kind === 'burst') continue
      const lastBeforeHandover = PARTS[kind].indexOf(BLOCKING_PARTS[kind][0] ?? 'first')
      expect(workers, id).toEqual(PARTS[kind].map((_, index) => (index <= lastBeforeHandover ? from.name : name)))
    }
    await this.untilServed(name, from.name)

    await this.stop(from.producer)
    return { name, worker, producer }
  }
}

export function describeSideBySide(previousDist: () => string): void {
  let folder: ServerFolder
  beforeAll(async () => {
    folder = await ServerFolder.make('release')
  })
  afterAll(() => folder.remove())

  test("a rollback replays an agent's tools, and asks again for a discarded answer", async () => {
    const url = `sqlite:${join(folder.path, 'agent.db')}`
    const work = async (dist: string) => {
      const build: typeof current = await import(join(dist, 'src/index.js'))
      const adapter = await importFrom(dist, 'ai/ai.js')
      const hf = await build.connect(url, { logger: silent })
      onTestFinished(() => hf.close())
      const agent = build.defineJob('agent', { retry: build.retry.fixed(2, '1h') })
      const { id } = await hf.enqueue(agent, null, { idempotencyKey: 'one' })
      const worker = await hf.worker({ handlers: [build.handle(agent, (input, ctx) => runAgent(input, ctx, adapter))] })
      return { hf, id, worker }
    }
    const first = await work(CURRENT_DIST)
    await eventually(async () => (await first.hf.get(first.id))?.lastFailure, 'the first attempt fails')
    await first.worker.stop()
    const { hf, id } = await work(previousDist())
    await hf.retryNow(id)
    expect(await hf.result(id)).toEqual({ output: { attempt: 2 }, cart: ['a in 1', 'b in 1'] })
  })

  test('a rollback continues live output, and a wait that has lost a race', async () => {
    const url = `sqlite:${join(folder.path, 'race.db')}`
    const open = async (build: typeof current) => {
      const hf = await build.connect(url, { logger: silent })
      onTestFinished(() => hf.close())
      const handler = build.handle(build.defineJob('order'), async (_, ctx) => {
        ctx.emit('asked')
        const payment = ctx.waitFor('paid', { timeout: '1h' })
        await Promise.race([payment, ctx.sleep('reminder', 1)])
        await ctx.waitFor('approved', { timeout: '1h' })
        ctx.emit(await payment)
      })
      return { hf, work: () => hf.runUntilEmpty({ handlers: [handler] }) }
    }
    const upgraded = await open(current)
    const job = await upgraded.hf.enqueue('order', null)
    await upgraded.work()
    expect(await upgraded.hf.steps(job.id)).toContainEqual(expect.objectContaining({ name: 'paid', outcome: 'lost' }))

    const rolledBack = await open(await import(join(previousDist(), 'src/index.js')))
    for (const signal of ['approved', 'paid']) {
      await rolledBack.hf.signal(job.id, signal, signal)
      await rolledBack.work()
    }
    const values: unknown[] = []
    for await (const value of rolledBack.hf.watch(job.id)) values.push(value)
    expect(values).toMatchObject([
      { attempt: 1, value: 'asked' },
      { attempt: 1, value: 'paid' },
    ])
  })

  test('each build continues a job whose blobs the other has written', async () => {
    const [url, blobs] = [`sqlite:${join(folder.path, 'blobs.db')}`, join(folder.path, 'blobs')]
    const effects: string[] = []
    const open = async (dist: string) => {
      const build = await importBuild((path: string) => importFrom(dist, path))
      const [plain, hf] = await connectBoth(build, url, blobs, { logger: silent })
      onTestFinished(() => hf.close().then(() => plain.close()))
      return { hf, work: () => hf.runUntilEmpty({ handlers: blobApp(build, effects).handlers, queues: ['default'] }) }
    }
    const builds = [await open(previousDist()), await open(CURRENT_DIST)] as const
    for (const [first, second] of [builds, [builds[1], builds[0]] as const]) {
      const { id } = await first.hf.enqueue('edit', large('input'))
      await first.work()
      for (const name of ['note', 'go']) await first.hf.signal(id, name, large(name))
      await second.work()
      expect(await first.hf.result(id)).toEqual(['input', 'draft', 'note'].map(large))
    }
    expect(effects).toEqual(['draft', 'draft'])
  })

  previousPageSuite(previousDist)

  test('a Redis namespace that a move has closed takes no work from the previous release', () =>
    closedRedis(previousDist()))

  describeDeploys(previousDist, CHAOS_STORES)
}

export function describeDeploys(
  previousDist: () => string,
  stores: Readonly<Record<string, () => Promise<ChaosStore>>>,
): void {
  test.each(Object.entries(stores))(
    'run all work once and in order during a deploy and a rollback on %s',
    { timeout: DEPLOYS_MS },
    async (_, openStore) => {
      const folder = await ServerFolder.make('deploy')
      const store = await openStore()
      const ledger = join(folder.path, 'ledger')
      writeFileSync(ledger, '')
      const hasTransactions = !store.url.startsWith('redis')
      const kinds = (Object.keys(PARTS) as Kind[]).filter((kind) => kind !== 'transaction' || hasTransactions)
      const fleet = new Fleet(store, ledger, kinds)
      onTestFinished(async () => {
        await fleet.kill()
        await store.stop()
        await folder.remove()
      })

      // The previous release creates the store.
      const previous = {
        name: 'previous',
        worker: await fleet.start('worker', 'previous', previousDist()),
        producer: await fleet.start('producer', 'previous', previousDist()),
      }
      const upgraded = await fleet.deploy(previous, 'upgraded', CURRENT_DIST)
      const rolledBack = await fleet.deploy(upgraded, 'rolled-back', previousDist())

      await fleet.stop(rolledBack.producer)
      await fleet.until('all work finishes', (all) => all.filter((work) => !isFinished(work)).map(({ id }) => id))
      const hf = await current.connect(store.url, { namespace: NAMESPACE, logger: silent })
      try {
        await retryUntil(async (see) => {
          const { counts, total } = await hf.stats()
          return see(counts).completed === total
        }, 'all jobs complete')
      } finally {
        await hf.close()
      }
      await fleet.stop(rolledBack.worker)

      expect(readWork(ledger).filter((work) => !hasRunOnceInOrder(work))).toEqual([])
      expect(fleet.errors).toBe('')
      expect(await store.miscounts(NAMESPACE)).toEqual([])
    },
  )
}
