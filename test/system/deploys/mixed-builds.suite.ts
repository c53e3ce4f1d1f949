/** The previous release and the current build work side by side on every store, and a rollback needs no restore. */
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type * as holdfast from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { eventApp } from '../../released/event-app.mjs'
import { importFrom } from '../../released/import-from.mjs'
import { temporaryFolder } from '../../support/cli.ts'
import { archiveRecentJobs, everyValue, miscounts, readEverything } from '../../support/redis/archive/support.ts'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { CURRENT_DIST, useRelease } from '../stores/released/use-release.ts'
import { mixedChat } from './mixed-chat.ts'
import { mixedDecisionSuite } from './mixed-decision.ts'
import { describeSideBySide } from './side-by-side.suite.ts'

async function open(dist: string, url: string, namespace = 'default') {
  const build: typeof holdfast = await import(join(dist, 'src/index.js'))
  const hf = await build.connect(url, { namespace, logger: silent })
  onTestFinished(() => hf.close())
  return { build, hf }
}

/** Like `archiveRecentJobs`. Only a client's own build can reach its internals. */
async function archiveRecentJobsOf(dist: string, hf: holdfast.Holdfast): Promise<void> {
  const { clientInternals } = await import(join(dist, 'src/client/client-internals.js'))
  clientInternals(hf).engine.backend.backend.archive.recentBytes = 0
}

export function describeMixedBuilds(version: string): void {
  const folder = temporaryFolder()
  const previousDist = useRelease(version)
  const bothOrders = () => [[previousDist(), CURRENT_DIST] as const, [CURRENT_DIST, previousDist()] as const]

  describeSideBySide(previousDist)

  test('a chat continues with the route of one build and the worker of the other', () =>
    mixedChat(previousDist(), CURRENT_DIST, `sqlite:${join(folder, 'chat.db')}`))

  mixedDecisionSuite(previousDist, folder)

  test.each(Object.entries(CHAOS_STORES))('share events and named limits on %s', async (_, openStore) => {
    const store = await openStore()
    onTestFinished(() => store.stop())
    async function openApp(dist: string, namespace: string) {
      const { build, hf } = await open(dist, store.url, namespace)
      const app = eventApp({ ...build, ...(await importFrom(dist, 'ai/ai.js')) }, [], false)
      return { ...app, hf, work: () => hf.runUntilEmpty({ handlers: app.handlers, queues: ['default'] }) }
    }
    for (const [round, [firstDist, secondDist]] of bothOrders().entries()) {
      const [first, second] = [await openApp(firstDist, `round${round}`), await openApp(secondDist, `round${round}`)]
      const grant = await first.hf.take(first.api, { cost: 3 })
      await first.hf.sendEvent(first.paid, 'early', 1)
      const jobs = [await first.hf.enqueue('order', 'late')]
      const call = await first.hf.enqueue('call', 'waiter')
      await first.work()

      await second.hf.sendEvent(second.paid, 'late', 2)
      jobs.push(await second.hf.enqueue('order', 'early'))
      await second.hf.retryNow(call.id)
      await second.work()
      expect(await Promise.all(jobs.map((job) => job.result({ timeout: 0 })))).toEqual([2, 1])
      expect(await second.hf.get(call.id)).toMatchObject({ state: 'scheduled' })
      expect(await second.hf.limitUsage(second.api)).toMatchObject({ waiting: 1, windows: [{ used: 3 }] })

      // The first build finishes the job that now waits with a ticket of the second.
      await grant.settle(0)
      await first.hf.retryNow(call.id).catch(() => null)
      await first.work()
      expect(await first.hf.get(call.id)).toMatchObject({ state: 'completed' })
    }
  })

  test.each(Object.entries(CHAOS_STORES))('agree on replayed dead letters on %s', async (_, openStore) => {
    const store = await openStore()
    onTestFinished(() => store.stop())
    const { hf: previous } = await open(previousDist(), store.url)
    const { hf, build } = await open(CURRENT_DIST, store.url)
    const [caller, task] = [build.defineJob<number>('caller'), build.defineJob<number>('task')]
    const handlers = [
      build.handle(caller, (input, ctx) => ctx.invoke('call', task, input)),
      build.handle(task, () => Promise.reject(new build.PermanentError('down'))),
    ]
    const [first, second] = [await hf.enqueue(caller, 1), await hf.enqueue(task, 2), await hf.enqueue(task, 3)]
    await hf.runUntilEmpty({ handlers })
    await hf.replay(first.id)
    await previous.replay(second.id)
    await hf.maintain()
    expect(await hf.stats()).toMatchObject({ counts: { dlq: 4 }, replayed: 3 })
    await previous.remove(first.id)
    expect(await hf.stats()).toMatchObject({ counts: { dlq: 3 }, replayed: 2 })
    expect(await previous.replayMany({}, { dryRun: true })).toMatchObject({ done: 1, skipped: 2 })
    await previous.purge('default', { state: 'dlq' })
    await hf.runUntilEmpty({ handlers })
    const { counts, replayed } = await hf.stats()
    expect([counts.dlq, replayed]).toEqual([3, undefined])
  })

  test('the previous release reads, deletes and restores archived media', async () => {
    const server = await RedisServer.start()
    onTestFinished(() => server.stop())
    const [{ build, hf }, { hf: previous }] = [
      await open(CURRENT_DIST, server.url),
      await open(previousDist(), server.url),
    ]
    const input = Buffer.concat([randomBytes(500_000), Buffer.alloc(200_000), randomBytes(500_000)])
    const enqueue = () => hf.enqueue('echo', input)
    const [removed, kept] = [await enqueue(), await enqueue(), await enqueue(), await enqueue()]
    await hf.runUntilEmpty({ handlers: [build.handle(build.defineJob('echo'), (bytes) => bytes)] })
    archiveRecentJobs(hf)
    await hf.maintain()
    async function expectValues(): Promise<void> {
      const job = await previous.get(kept.id)
      for (const value of [job?.input, job?.output]) expect(input.equals(value as Uint8Array)).toBe(true)
    }
    await expectValues()
    await previous.remove(removed.id)
    const command = [join(previousDist(), 'src/cli/main.js'), 'archive', 'off', '--json', '--url', server.url]
    expect(JSON.parse((await promisify(execFile)(process.execPath, command)).stdout).moved).toBe(2)
    await expectValues()
    expect(await server.command('KEYS', '*archive*')).toEqual([])
  })

  test('each build reads, extends and restores the Redis archive of the other', async () => {
    const server = await RedisServer.start()
    onTestFinished(() => server.stop())
    for (const dists of bothOrders()) {
      await server.command('FLUSHALL')
      const saved = new Map<string, unknown>()
      const clients: holdfast.Holdfast[] = []
      for (const dist of dists) {
        const { build, hf } = await open(dist, server.url)
        const inputs = Array.from({ length: 10 }, (_, index) => `${dist} ${index}`.padEnd(200_000))
        const jobs = await hf.enqueueMany(inputs.map((input) => ({ job: 'every-value', input })))
        await hf.runUntilEmpty({ handlers: [everyValue(build)] })
        for (const { id } of jobs) saved.set(id, await readEverything(hf, id))
        await archiveRecentJobsOf(dist, hf)
        await hf.maintain()
        clients.push(hf)
      }
      async function expectEveryJob(): Promise<void> {
        for (const hf of clients)
          for (const [id, values] of saved) expect(await readEverything(hf, id)).toMatchObject(values as object)
      }
      await expectEveryJob()
      const command = [join(dists[0], 'src/cli/main.js'), 'archive', 'off', '--json', '--url', server.url]
      const { stdout } = await promisify(execFile)(process.execPath, command)
      expect(JSON.parse(stdout).moved).toBeGreaterThan(10)
      await expectEveryJob()
      expect(await miscounts(server)).toEqual([])
      await Promise.all(clients.map((hf) => hf.close()))
    }
  })
}
