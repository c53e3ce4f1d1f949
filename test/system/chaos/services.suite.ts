/**
 * Combines common production events: two services with different handlers on one queue, a deploy that adds a
 * job type, store outages longer than the lease, a thread that dies, and a module that fails to load once. With default
 * settings, no job may be lost or dead-lettered.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { connect } from 'holdfast'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { Child } from '../../support/child.ts'
import { retryUntil } from '../../support/event.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { producer } from './crew.ts'
import { duplicatesOf, readLedger, violations } from './ledgers/ledger.ts'

const JOBS = 2_500
const LEASE_MS = 1_000
const NAMESPACE = 'services'
const MODULE = new URL('../../support/handlers/noted.mjs', import.meta.url).href

export interface SharedStore {
  /** The URL that services and producers connect to. */
  readonly url: string
  /** A URL that bypasses the fault proxy, if there is one. */
  readonly directUrl: string
  /** Makes the store unavailable until the returned function is called. */
  begin(): Promise<() => Promise<void>>
  stop(): Promise<void>
}

const children: Child[] = []

export function servicesSuite(store: string, make: () => Promise<SharedStore>): void {
  describe(store, () => {
    let place: SharedStore
    let folder: ServerFolder
    beforeAll(async () => {
      place = await make()
      folder = await ServerFolder.make('services')
    })
    afterAll(async () => {
      await Promise.all(children.splice(0).map((child) => child.kill()))
      await place?.stop()
      await folder?.remove()
    })

    it(`completes ${JOBS} jobs across two services, a deploy of a new job type, three outages and a failed import`, () =>
      play(place, folder.path))
  })
}

async function play(place: SharedStore, folder: string): Promise<void> {
  const [ledger, badImport] = [join(folder, 'ledger'), join(folder, 'bad-import')]
  writeFileSync(ledger, '')
  const env = { LEDGER: ledger, BAD_IMPORT: badImport }
  const service = async (options: Readonly<Record<string, unknown>>): Promise<Child> => {
    const worker = { lease: LEASE_MS, reap: 200, concurrency: 2, module: MODULE, ...options }
    const child = new Child('service.mjs', [place.url, NAMESPACE, ledger, JSON.stringify(worker)], env)
    children.push(child)
    await child.line('ready')
    return child
  }
  const produce = (name: string, to: number, types: readonly string[]): Child => {
    const child = producer(name, { url: place.url, namespace: NAMESPACE, ledger }, { ...PACE, to, types })
    children.push(child)
    return child
  }
  const hf = await connect(place.directUrl, { namespace: NAMESPACE })
  const completed = async (): Promise<number> => (await hf.stats()).counts.completed
  const outage = async (): Promise<void> => {
    const heal = await place.begin()
    await setTimeout(1.5 * LEASE_MS)
    await heal()
    const before = await completed()
    await retryUntil(async () => {
      const { counts, total } = await hf.stats()
      return counts.completed > before || counts.completed === total ? true : undefined
    }, 'jobs end again, or none is left')
  }

  const mailers = await Promise.all([1, 2].map(() => service({ types: ['mail.send'] })))
  const resizer = await service({ threadTypes: ['image.resize'] })
  const first = produce('p1', JOBS / 2, ['mail.send', 'image.resize'])
  await retryUntil(async (see) => see(await completed()) > JOBS / 20, 'work resumes')
  await outage()

  // Jobs of the new type arrive before any process has a handler for them.
  const second = produce('p2', JOBS / 2 - 1, ['report.build', 'mail.send'])
  await second.line('ready')
  for (const old of mailers) {
    await service({ types: ['mail.send', 'report.build'] })
    old.send('stop')
    await old.line('stopped')
  }
  await outage()

  writeFileSync(badImport, '')
  const last = await hf.enqueue('image.resize', { endsThread: true }, { idempotencyKey: 'p3-0' })
  await outage()
  await Promise.all([first, second].map((child) => child.line('done')))
  await retryUntil(async (see) => {
    const { counts, total } = await hf.stats()
    return see(counts.completed + counts.dlq) >= JOBS && total === JOBS
  }, 'all jobs finish').catch((cause: unknown) => {
    throw new Error(`The service with threads said: ${resizer.errors}`, { cause })
  })
  const found = readLedger(ledger)
  console.log(`${JOBS} jobs, ${duplicatesOf(found)} repeated runs`)
  expect(await hf.stats()).toMatchObject({ counts: { completed: JOBS, dlq: 0 } })
  expect(await hf.attempts(last.id)).toMatchObject([{ outcome: 'crashed' }, { outcome: 'succeeded' }])
  expect((await violations(hf, found, LEASE_MS)).slice(0, 20)).toEqual([])
  await hf.close()
}

const PACE = { from: 0, batch: 50, everyMs: 20 }
