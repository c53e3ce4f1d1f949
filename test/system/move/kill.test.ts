/** Kills the command or its target in the middle of a random write, while a forgotten producer keeps enqueueing. */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { runInProcess, startNode } from '../../support/cli.ts'
import { retryUntil } from '../../support/event.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { CHAOS_STORES, clusterStore, type InspectedStore } from '../chaos/stores.ts'
import { offerJob, withClient } from './clients.ts'

const CHILD = new URL('../../support/children/stalling-move.mjs', import.meta.url).pathname
const QUEUES = ['a', 'b', 'c', 'd']
const JOBS = 1_200
/** A first run has six marks, a clear, a finish and at least two pages of jobs. */
const WRITES = 10
const PAIRS = [
  ['sqlite', 'postgres'],
  ['postgres', 'redis'],
  ['redis', 'cluster'],
  ['cluster', 'sqlite'],
] as const

const stores = new Map<string, InspectedStore>()
beforeAll(async () => {
  const starts = { ...CHAOS_STORES, cluster: () => clusterStore({ appendOnly: true, appendFsync: 'always' }) }
  await Promise.all(Object.entries(starts).map(async ([name, start]) => stores.set(name, await start())))
})
afterAll(() => Promise.all([...stores.values()].map((store) => store.stop())))

async function interrupt(stall: object, server: InspectedStore['servers'][number] | undefined): Promise<void> {
  const { child, said, ended } = startNode([CHILD, JSON.stringify(stall)])
  onTestFinished(() => void child.kill('SIGKILL'))
  const isFrozen = await said('frozen').then(
    () => true,
    () => false,
  )
  // A repeated run has fewer writes, and may finish before the chosen one.
  if (!isFrozen) return ended.then(({ code, stderr }) => expect(code, stderr).toBe(0))
  await server?.kill()
  await server?.restart()
  child.kill(server === undefined ? 'SIGKILL' : 'SIGCONT')
  await ended
  // A restarted node refuses commands for about two seconds.
  if (server !== undefined && 'command' in server && stores.get('cluster')?.servers.includes(server))
    await retryUntil(async () => String(await server.command('CLUSTER', 'INFO')).match('state:ok')?.[0], 'the Cluster')
}

async function offerEverywhere(hf: Holdfast): Promise<string[]> {
  return (await Promise.all(QUEUES.map((queue) => offerJob(hf, queue)))).filter((id) => id !== null)
}

const cases = seeds(1).flatMap((seed) => PAIRS.map(([from, to], index) => ({ seed, from, to, index })))

test.each(cases)('loses no job from $from to $to (seed $seed)', async (each) => {
  const random = new SeededRandom(each.seed * PAIRS.length + each.index)
  const below = (count: number) => Math.floor(random.next() * count)
  const [source, target] = [stores.get(each.from), stores.get(each.to)] as [InspectedStore, InspectedStore]
  const namespace = `${each.from}-${each.seed}`
  const onTarget = <T>(work: (hf: Holdfast) => Promise<T>) => withClient(target.url, work, { namespace })
  const accepted: string[] = []

  const moveBeside = async (producer: Holdfast) => {
    const requests = Array.from({ length: JOBS }, (_, input) => ({
      job: 'plain',
      input,
      options: { queue: QUEUES[input % QUEUES.length] as string },
    }))
    accepted.push(...(await producer.enqueueMany(requests)).map(({ id }) => id))
    for (const server of [undefined, target.servers[below(target.servers.length)], undefined]) {
      const stall = { from: source.url, to: target.url, namespace, write: 1 + below(WRITES), turns: 2 ** below(12) }
      let isRunning = true
      const produce = async () => {
        const ids = await offerEverywhere(producer)
        accepted.push(...ids)
        return isRunning && ids.length > 0 ? undefined : true
      }
      const run = interrupt(stall, server).finally(() => {
        isRunning = false
      })
      await Promise.all([run, retryUntil(produce, 'the end of the producer', { progress: () => accepted.length })])
      const bySource = await offerEverywhere(producer)
      // A target that the move has not touched is just an empty store.
      const byTarget = await onTarget(async (hf) => ((await hf.stats()).total === 0 ? [] : offerEverywhere(hf)))
      expect(bySource.length > 0 && byTarget.length > 0, `both stores accept work after write ${stall.write}`).toBe(
        false,
      )
      accepted.push(...bySource, ...byTarget)
    }
    const last = await runInProcess(['move', '--url', source.url, '--to', target.url, '--namespace', namespace])
    expect(last.code, last.stderr).toBe(0)
    expect(await offerEverywhere(producer)).toEqual([])
  }
  await withClient(source.url, moveBeside, { namespace })

  const ran: string[] = []
  const handlers = [handle(defineJob('plain'), (_, ctx) => void ran.push(ctx.jobId))]
  accepted.push(...(await onTarget(offerEverywhere)))
  await onTarget((hf) => hf.runUntilEmpty({ handlers, queues: QUEUES, concurrency: 100 }))
  expect(ran.sort()).toEqual(accepted.sort())
  expect(await target.miscounts(namespace)).toEqual([])
})
