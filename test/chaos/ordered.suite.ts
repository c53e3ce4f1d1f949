/**
 * Four workers and two producers as processes, which are killed and frozen at random while they do the jobs of many customers, each in its
 * order: every customer's first starts are in the order of its enqueues, no job of a partition starts before the one in front has ended,
 * nothing is lost, and each repeated run has a lost lease behind it. HOLDFAST_CHAOS_SEED chooses the victims, HOLDFAST_CHAOS_JOBS how many jobs.
 * HOLDFAST_CHAOS_RELEASE: a folder with the source and a build of a release, whose workers are there too and must get nothing.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { connect } from 'holdfast'
import { expect, it } from 'vitest'
import { seedFrom, shareOf } from '../../scripts/slice.mjs'
import { SeededRandom } from '../simulation/random.ts'
import { Child } from '../support/child.ts'
import { lookFor } from '../support/look.ts'
import { ServerFolder } from '../support/server-process.ts'
import { Member, type Place, producer, trouble, workerMember } from './crew.ts'
import { disorders, duplicatesOf, everyJob, nextNumber, parseLedger, readLedger, violations } from './ledger.ts'
import type { Field } from './processes.suite.ts'

const LEASE_MS = 1_000
/** Of a process, and of the last jobs to be made, on a machine that has much else to do. */
const START_MS = 60_000
const NAMESPACE = 'ordered'
const JOBS = Number(process.env.HOLDFAST_CHAOS_JOBS ?? shareOf(6_000))
const IS_LONG = JOBS > 10_000
const PARTITIONS = IS_LONG ? 128 : 32
const WORKER = { queues: ['orders'], lease: LEASE_MS, reap: 200, poll: 100, concurrency: PARTITIONS / 4, workMs: 2 }
/** Of each kind: about as long as jobs are made. In a long run they are for workers alone, one a second. */
const FAULTS = IS_LONG ? 100 : Math.ceil(JOBS / 500)
/** Customers are those of each of the two producers; odd, since every fiftieth job fails at first and those are not to be of a few. */
const TOPIC = { name: 'orders', customers: 2 * Math.round(Math.max(50, JOBS / 200) / 2) + 1 }
const RELEASE = process.env.HOLDFAST_CHAOS_RELEASE
const seed = seedFrom('HOLDFAST_CHAOS_SEED')

export function orderedSuite(store: string, make: () => Promise<Field>): void {
  const title = `${store}: ${JOBS} jobs of a topic run in order under SIGKILL and SIGSTOP past the lease: K1 I1 I3 I4 I5 I12 I18 I19`
  it(title, () => staged(make), 180_000 + 30 * JOBS)
}

async function staged(make: () => Promise<Field>): Promise<void> {
  const field = await make()
  const folder = await ServerFolder.make('ordered')
  const members: Member[] = []
  try {
    await play(field, { members, ledger: join(folder.path, 'ledger') })
  } finally {
    await Promise.all(members.map(({ child }) => child.kill()))
    await field.stop()
    await folder.remove()
  }
}

/** One after the other: a busy machine would take long for the first of many. */
async function startMembers(members: Member[], place: Place): Promise<void> {
  const enter = (member: Member): Promise<string> => {
    members.push(member)
    return member.child.line('ready', START_MS)
  }
  // The next process in a seat has the name of the one before, and so its partitions.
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

/** Workers of the release that take the queue as they know it. */
function startEarlier({ url, namespace, ledger }: Place): readonly Child[] {
  if (RELEASE === undefined) return []
  const script = String(pathToFileURL(join(RELEASE, 'test/support/children/crew.mjs')))
  const env = { HOLDFAST_DIST: join(RELEASE, 'dist') }
  return ['r1', 'r2'].map((id) => new Child(script, [url, namespace, ledger, JSON.stringify({ ...WORKER, id })], env))
}

async function play(
  field: Field,
  { members: crew, ledger: path }: { readonly members: Member[]; readonly ledger: string },
): Promise<void> {
  console.log(`seed ${seed}`)
  const place = { url: field.url, namespace: NAMESPACE, ledger: path }
  const hf = await connect(field.url, { namespace: NAMESPACE, topics: { [TOPIC.name]: { partitions: PARTITIONS } } })
  const earlier = startEarlier(place)
  for (const each of earlier) await each.line('ready', START_MS)
  await startMembers(crew, place)
  const { kills, freezes } = await trouble(IS_LONG ? crew.slice(0, 4) : crew, {
    ...{ random: new SeededRandom(seed), leaseMs: LEASE_MS, least: FAULTS, everyMs: IS_LONG ? 1_000 : 400 },
  })
  for (const { child } of crew.slice(4)) await child.line('done', START_MS)
  for (let completed = 0; completed < JOBS; ) {
    completed = await lookFor('more jobs have ended', async () => {
      const { counts } = await hf.stats()
      if (counts.completed > completed) return counts.completed
      throw new Error(JSON.stringify(counts))
    })
  }
  const text = readFileSync(place.ledger, 'utf8')
  const ledger = parseLedger(text)
  console.log(`${kills} kills, ${freezes} freezes, ${duplicatesOf(ledger)} repeated runs`)
  expect(earlier.filter(({ pid }) => text.includes(` ${pid}\n`))).toEqual([])
  await Promise.all(earlier.map((each) => each.kill()))
  expect(disorders(text, await everyJob(hf)).slice(0, 20)).toEqual([])
  expect((await violations(hf, ledger, LEASE_MS)).slice(0, 20)).toEqual([])
  expect((await field.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  expect(ledger.accepted.size).toBe(JOBS)
  await hf.close()
}
