/**
 * Four worker and two producer processes are killed and frozen at random while they process a topic with many keys.
 * Each key's jobs must first start in enqueue order, and no job may start before its predecessor in the partition has
 * finished. No job may be lost, and only a lost lease may cause a repeated run.
 *
 * HOLDFAST_SEED chooses the victims. HOLDFAST_CHAOS_JOBS sets the number of jobs. HOLDFAST_CHAOS_RELEASE names a
 * folder with the source and build of an earlier release. Workers of that release then run too, and must claim nothing.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { connect } from 'holdfast'
import { expect, it } from 'vitest'
import { Child } from '../../support/child.ts'
import { retryUntil } from '../../support/event.ts'
import { seed } from '../../support/seeds.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { TEST_TIMEOUT_MS, UNDER_FAULTS } from '../../support/wait.ts'
import { Member, type Place, producer, trouble, workerMember } from './crew.ts'
import { disorders, duplicatesOf, everyJob, nextNumber, parseLedger, readLedger, violations } from './ledgers/ledger.ts'
import type { ChaosStore } from './processes.suite.ts'

// Guarantees: K1.

const LEASE_MS = 1_000
const NAMESPACE = 'ordered'
const JOBS = Number(process.env.HOLDFAST_CHAOS_JOBS ?? 1_500)
const IS_LONG = JOBS > 10_000
const PARTITIONS = IS_LONG ? 128 : 32
const WORKER = { queues: ['orders'], lease: LEASE_MS, reap: 200, poll: 100, concurrency: PARTITIONS / 4, workMs: 2 }
/**
 * Number of kills, and of freezes. They last about as long as the producers run. Long runs hit only workers, once a
 * second.
 */
const FAULTS = IS_LONG ? 100 : Math.ceil(JOBS / 500)
/**
 * `customers` is the number of keys per producer. It is odd so that the jobs that fail once (every 50th) spread over
 * many keys.
 */
const TOPIC = { name: 'orders', customers: 2 * Math.round(Math.max(50, JOBS / 200) / 2) + 1 }
const RELEASE = process.env.HOLDFAST_CHAOS_RELEASE

export function orderedSuite(store: string, make: () => Promise<ChaosStore>): void {
  const title = `${store}: ${JOBS} jobs of a topic run in order under SIGKILL and SIGSTOP past the lease`
  it(title, () => staged(make), TEST_TIMEOUT_MS + 30 * JOBS)
}

async function staged(make: () => Promise<ChaosStore>): Promise<void> {
  const chaosStore = await make()
  const folder = await ServerFolder.make('ordered')
  const members: Member[] = []
  try {
    await play(chaosStore, { members, ledger: join(folder.path, 'ledger') })
  } finally {
    await Promise.all(members.map(({ child }) => child.kill()))
    await chaosStore.stop()
    await folder.remove()
  }
}

/** Starts the processes one at a time, because a busy machine is slow to start many at once. */
async function startMembers(members: Member[], place: Place): Promise<void> {
  const enter = (member: Member): Promise<string> => {
    members.push(member)
    return member.child.line('ready')
  }
  // A replacement reuses its predecessor's worker id, so it takes over the same partitions.
  for (const id of ['w1', 'w2', 'w3', 'w4']) await enter(workerMember(id, place, { ...WORKER, id }))
  for (const name of ['p1', 'p2']) {
    const start = () => {
      const isFirst = members.every((each) => each.name !== name)
      const from = isFirst ? 0 : nextNumber(readLedger(place.ledger), name, JOBS / 2)
      return producer(name, place, { from, to: JOBS / 2, batch: IS_LONG ? 200 : 10, everyMs: 40, topic: TOPIC })
    }
    await enter(new Member(name, start))
  }
}

/** Starts workers of the earlier release, which treat the topic as a plain queue. */
function startEarlier({ url, namespace, ledger }: Place): readonly Child[] {
  if (RELEASE === undefined) return []
  const script = String(pathToFileURL(join(RELEASE, 'test/support/children/crew.mjs')))
  const env = { HOLDFAST_DIST: join(RELEASE, 'dist') }
  return ['r1', 'r2'].map((id) => new Child(script, [url, namespace, ledger, JSON.stringify({ ...WORKER, id })], env))
}

async function play(
  chaosStore: ChaosStore,
  { members: crew, ledger: path }: { readonly members: Member[]; readonly ledger: string },
): Promise<void> {
  console.log(`seed ${seed}`)
  const place = { url: chaosStore.url, namespace: NAMESPACE, ledger: path }
  const hf = await connect(chaosStore.url, {
    namespace: NAMESPACE,
    topics: { [TOPIC.name]: { partitions: PARTITIONS } },
  })
  const earlier = startEarlier(place)
  for (const each of earlier) await each.line('ready')
  await startMembers(crew, place)
  const { kills, freezes } = await trouble(IS_LONG ? crew.slice(0, 4) : crew, {
    ...{ random: new SeededRandom(seed), leaseMs: LEASE_MS, least: FAULTS, everyMs: IS_LONG ? 1_000 : 400 },
  })
  for (const { child } of crew.slice(4))
    await child.line('done', { ...UNDER_FAULTS, progress: async () => (await hf.stats()).total })
  await retryUntil(async (see) => see((await hf.stats()).counts.completed) >= JOBS, 'all jobs complete', UNDER_FAULTS)
  const text = readFileSync(place.ledger, 'utf8')
  const ledger = parseLedger(text)
  console.log(`${kills} kills, ${freezes} freezes, ${duplicatesOf(ledger)} repeated runs`)
  expect(earlier.filter(({ pid }) => text.includes(` ${pid}\n`))).toEqual([])
  await Promise.all(earlier.map((each) => each.kill()))
  expect(disorders(text, await everyJob(hf)).slice(0, 20)).toEqual([])
  expect((await violations(hf, ledger, LEASE_MS)).slice(0, 20)).toEqual([])
  expect((await chaosStore.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  expect(ledger.accepted.size).toBe(JOBS)
  await hf.close()
}
