/**
 * Plays one random history of two services and a web process twice: on 1.0.0 alone, and with each process on either
 * release. The services share a queue, change their retention, and go down. No job may expire earlier in the mixed run.
 */
import { join } from 'node:path'
import * as holdfast from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { clientInternals } from '../../../support/port.ts'
import { claimOne } from '../../../support/protocol.ts'
import { seed } from '../../../support/seeds.ts'
import { silent } from '../../../support/silent.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { CHAOS_STORES } from '../../chaos/stores.ts'
import { openSide, pagesOf } from '../../move/records.ts'
import { CURRENT_DIST, useRelease } from '../../stores/released/use-release.ts'

const previousDist = useRelease('1.0.0')
const AGES = [0, '1h', '30d', 'forever', undefined] as const
const SERVICES = ['billing', 'mail']
const ENDS = ['cancellation', 'deadline', 'lost lease', 'failed parent'] as const

interface Process {
  /** Also the job type that its worker handles. */
  readonly name: string
  readonly isUpgraded: boolean
  readonly ages: Pick<holdfast.ConnectOptions, 'keepCancelled' | 'keepDead'>
}

interface Round {
  readonly owner: Process
  readonly isDown: boolean
  readonly finisher: Process
}

function history(): readonly Round[] {
  const random = new SeededRandom(seed)
  const pick = <T>(values: readonly T[]) => values[Math.floor(random.next() * values.length)] as T
  const processOf = (name: string): Process => ({
    name,
    isUpgraded: pick([true, true, false]),
    ages: { keepCancelled: pick(AGES), keepDead: pick(AGES) },
  })
  const outage: Round = {
    owner: { name: 'billing', isUpgraded: true, ages: { keepCancelled: 'forever' } },
    isDown: true,
    finisher: { name: 'mail', isUpgraded: true, ages: { keepCancelled: 0, keepDead: 0 } },
  }
  const rounds = Array.from({ length: 10 }, () => {
    const owner = processOf(pick(SERVICES))
    const other = pick([...SERVICES, 'web'].filter((name) => name !== owner.name))
    return { owner, isDown: pick([true, false]), finisher: processOf(other) }
  })
  return [outage, ...rounds]
}

/** Returns for how many minutes each job is retained, by round and by the way that it ended. */
async function play(url: string, namespace: string, upgradedDist: string): Promise<number[][]> {
  const { hf: admin, mover } = await openSide(url, namespace)
  const { backend } = clientInternals(admin).engine.backend
  async function start({ name, isUpgraded, ages }: Process) {
    const build: typeof holdfast = await import(join(isUpgraded ? upgradedDist : previousDist(), 'src/index.js'))
    const hf = await build.connect(url, { namespace, logger: silent, ...ages })
    onTestFinished(() => hf.close())
    // An owner that claimed or reaped would race with the process that is to finish its jobs.
    const options = { handlers: [build.handle(build.defineJob(name), () => {})], paused: true, reap: '1h' }
    if (name !== 'web') await hf.worker(options)
    return hf
  }
  const rounds: string[][] = []
  for (const { owner, isDown, finisher } of history()) {
    const [own, other] = [await start(owner), await start(finisher)]
    if (isDown) await own.close()
    const workers = Number(!isDown) + Number(finisher.name !== 'web')
    await eventually(async () => (await admin.workers()).length === workers, 'the heartbeats')
    const enqueue = async (options = {}) => (await other.enqueue(owner.name, 1, options)).id
    const lost = await enqueue({ retry: holdfast.retry.none() })
    await claimOne(backend, { leaseMs: 1 })
    const parent = await enqueue()
    const ids = [parent, await enqueue({ deadline: Date.now() + 50 }), lost, await enqueue({ after: parent })]
    await other.cancel(parent)
    await eventually(async () => {
      await other.maintain()
      return (await Promise.all(ids.map((id) => admin.get(id)))).every((job) => job?.finishedAt !== null)
    }, 'the end of the jobs')
    await Promise.all([own.close(), other.close()])
    rounds.push(ids)
  }
  const jobs = (await pagesOf(mover, 'job')).flat()
  const ageMs = new Map(jobs.map(({ id, keepUntil = Infinity, finishedAt }) => [id, keepUntil - (finishedAt ?? 0)]))
  // PostgreSQL stores the expiry of a parent some milliseconds after its finish time.
  return rounds.map((ids) => ids.map((id) => Math.round((ageMs.get(id) ?? 0) / 60_000)))
}

test.each(['sqlite', 'postgres', 'redis'])(
  `no job expires earlier than on 1.0.0, on %s (seed ${seed})`,
  async (name) => {
    const store = await CHAOS_STORES[name]()
    onTestFinished(() => store.stop())
    const [before, after] = [await play(store.url, 'old', previousDist()), await play(store.url, 'mixed', CURRENT_DIST)]
    expect([before[0], after[0]]).toEqual([ENDS.map(() => 0), ENDS.map(() => Infinity)])
    for (const [round, settings] of history().entries())
      for (const [index, end] of ENDS.entries())
        expect(after[round][index], `${end}: ${JSON.stringify(settings)}`).toBeGreaterThanOrEqual(before[round][index])
  },
  120_000,
)
