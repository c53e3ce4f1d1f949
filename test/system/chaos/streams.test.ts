/**
 * Two producer and four consumer processes of a stream are killed and frozen at random. Every group must receive every
 * event in order and without gaps. Only a lost lease may cause a redelivery.
 *
 * HOLDFAST_SEED chooses the victims. HOLDFAST_CHAOS_JOBS sets the number of events.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { connect, type Holdfast } from 'holdfast'
import { expect, it } from 'vitest'
import { Child } from '../../support/child.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { seed } from '../../support/seeds.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { TEST_TIMEOUT_MS, UNDER_FAULTS } from '../../support/wait.ts'
import { Member, type Place, trouble } from './crew.ts'
import { storesToRun } from './fixed-stores.ts'
import { judge, type Numbered, nextEvent, readLog } from './ledgers/stream-ledger.ts'
import type { ChaosStore } from './processes.suite.ts'
import { CHAOS_STORES } from './stores.ts'

// Guarantees: E1, E2, E5.

const LEASE_MS = 1_000
const NAMESPACE = 'streams'
const EVENTS = 2 * Math.ceil(Number(process.env.HOLDFAST_CHAOS_JOBS ?? 4_000) / 2)
const IS_LONG = EVENTS > 10_000
const STREAM = 'orders'
const PARTITIONS = 8
/** The batch size of each group. */
const GROUPS = { billing: 1, search: 10, archive: 100 }
const CUSTOMERS = 101
/** Number of kills, and of freezes. Long runs hit only consumers, once a second. */
const FAULTS = IS_LONG ? 40 : Math.ceil(EVENTS / 1_000)
const PRODUCTION = IS_LONG ? { batch: 200, everyMs: 100 } : { batch: 20, everyMs: 40 }

for (const [store, make] of storesToRun(CHAOS_STORES)) {
  const title = `${store}: ${EVENTS} events reach every group in order under SIGKILL and SIGSTOP past the lease`
  it(title, () => staged(make), TEST_TIMEOUT_MS + 10 * EVENTS)
}

it('the ledger allows a late start under an old lease only if that lease is then lost', () => {
  const about = { log: [['p1-0']], groups: ['billing'], survivors: new Set([100, 200]), customers: 1 }
  const handled = (epoch: number, pid: number) =>
    `start billing 0 ${epoch} ${pid} 1 1=p1-0\nend billing 0 ${epoch} ${pid} 1\n`
  const ledger = `${handled(2, 200)}acked billing 0 2 200 1\n${handled(1, 100)}`
  expect(judge(`${ledger}lost billing 0 0 100`, about).faults).toEqual([])
  expect(judge(`${ledger}lost billing 0 0 200`, about).faults).toEqual([
    'billing 0: 1 ran twice, though 100 had the older lease and did not lose it',
  ])
})

async function staged(make: () => Promise<ChaosStore>): Promise<void> {
  const chaosStore = await make()
  const folder = await ServerFolder.make('streams')
  const members: Member[] = []
  try {
    await play(chaosStore, { members, ledger: join(folder.path, 'ledger') })
  } finally {
    await Promise.all(members.map(({ child }) => child.kill()))
    await chaosStore.stop()
    await folder.remove()
  }
}

/**
 * A consumer with a fixed id takes over its predecessor's partitions immediately. Other partitions go to any live
 * consumer.
 */
function consumer(name: string, { url, namespace, ledger }: Place): Member {
  const own = IS_LONG && name > 'c2' ? {} : { id: name }
  // Random kills are not the fault of an event, so none may count as poison.
  const options = JSON.stringify({
    stream: STREAM,
    groups: GROUPS,
    lease: LEASE_MS,
    poll: 100,
    maxCrashes: 1_000,
    ...own,
  })
  return new Member(name, () => new Child('streams/stream-consumer.mjs', [url, namespace, ledger, options]))
}

function producer(name: string, { url, namespace, ledger }: Place): Member {
  return new Member(name, () => {
    const from = nextEvent(readFileSync(ledger, { encoding: 'utf8', flag: 'a+' }), name)
    const options = JSON.stringify({ stream: STREAM, customers: CUSTOMERS, from, to: EVENTS / 2, ...PRODUCTION })
    return new Child('streams/stream-producer.mjs', [url, namespace, ledger, name, options])
  })
}

async function published(hf: Holdfast): Promise<number> {
  const [stream] = await hf.streams()
  return (stream?.partitions ?? []).reduce((sum, { end }) => sum + end, 0)
}

async function play(
  chaosStore: ChaosStore,
  { members: crew, ledger }: { readonly members: Member[]; readonly ledger: string },
): Promise<void> {
  console.log(`seed ${seed}`)
  const place = { url: chaosStore.url, namespace: NAMESPACE, ledger }
  const hf = await connect(chaosStore.url, { namespace: NAMESPACE })
  const stream = hf.stream<{ numbered: Numbered }>(STREAM, { partitions: PARTITIONS })
  await stream.groups()
  for (const name of ['c1', 'c2', 'c3', 'c4']) crew.push(consumer(name, place))
  for (const name of ['p1', 'p2']) crew.push(producer(name, place))
  await Promise.all(crew.map(({ child }) => child.line('ready')))
  const { kills, freezes } = await trouble(IS_LONG ? crew.slice(0, 4) : crew, {
    ...{ random: new SeededRandom(seed), leaseMs: IS_LONG ? 5 * LEASE_MS : LEASE_MS, least: FAULTS },
    everyMs: IS_LONG ? 1_000 : 400,
    // In a long run, the faults continue until all events are published.
    isEnough: async () => !IS_LONG || (await published(hf)) >= EVENTS,
  })
  for (const { child } of crew.slice(4)) await child.line('done', { ...UNDER_FAULTS, progress: () => published(hf) })
  const lags = async () => (await stream.groups()).map(({ lag }) => lag)
  await expectEventually(lags, UNDER_FAULTS).toEqual(Object.keys(GROUPS).map(() => 0))
  const survivors = new Set(crew.map(({ child }) => child.pid))
  const log = await readLog(stream, PARTITIONS)
  const about = { log, groups: Object.keys(GROUPS), survivors, customers: CUSTOMERS }
  const read = () => judge(readFileSync(ledger, 'utf8'), about)
  // A consumer that was frozen until now records its lost partitions only after its next renewal.
  await expectEventually(() => read().faults.slice(0, 20).join('\n')).toBe('')
  const { repeats, twice } = read()
  console.log(`${kills} kills, ${freezes} freezes, ${repeats} repeated batches, ${twice} events published twice`)
  expect(log.flat().length - twice).toBe(EVENTS)
  expect((await chaosStore.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  await hf.close()
}
