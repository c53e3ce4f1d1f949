/** 500 tenants share a queue in virtual time. Four of them have trouble, which must stay theirs. */
import { defineJob, handle, RateLimited, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const MINUTE = 60_000
const [FLOODS, FAILS, THROTTLED, LEAVES] = ['1', '2', '3', '4']
const HEALTHY = Array.from({ length: 496 }, (_, n) => String(n + 5))
const sync = defineJob<string>('sync', { concurrencyKey: (tenant) => tenant, retry: retry.fixed(2, '1m') })

it("one tenant's trouble stays that tenant's", async () => {
  const { world, process, client: hf } = virtualClient(() => ({}))
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e9).then(() => work)
  const enqueue = (tenants: readonly string[]) => done(hf.enqueueMany(tenants.map((input) => ({ job: sync, input }))))
  const runs = new Map<string, number>()
  const handler = handle(sync, (tenant) => {
    if (tenant === FAILS) throw new Error('the token was revoked')
    if (tenant === THROTTLED) throw new RateLimited('10m')
    runs.set(tenant, (runs.get(tenant) ?? 0) + 1)
  })
  // The first calls load modules, which takes real time.
  await Promise.all([hf.findings(), hf.count()])
  await done(hf.setPolicy('default', { fair: true, ratePerKey: { limit: 20, per: '1m' } }))
  await done(hf.worker({ handlers: [handler], concurrency: 50, poll: '30s' }))
  // The serial id of another tenant's invoice equals the id of the tenant that leaves.
  const invoice = await done(hf.enqueue(sync, '500', { idempotencyKey: LEAVES, delay: '1d' }))
  await enqueue(Array(2_000).fill(FLOODS))

  const reported = new Set<string>()
  for (let round = 0; round < 8; round += 1) {
    if (round === 2) await done(hf.pause('default', { key: LEAVES }))
    if (round === 5) {
      await expect(done(hf.cancelMany({ key: LEAVES }))).rejects.toThrow('concurrencyKey')
      expect(await done(hf.cancelMany({ concurrencyKey: LEAVES }))).toMatchObject({ done: 3 })
      expect(await done(hf.purge('default', { state: ['completed', 'cancelled'], concurrencyKey: LEAVES }))).toBe(5)
    }
    const active = HEALTHY.filter((_, index) => index % 4 === round % 4)
    await enqueue([...active, ...Array(5).fill(FAILS), THROTTLED, ...(round < 5 ? [LEAVES] : [])])
    await done(new Promise<void>((resolve) => process.set(resolve, 9 * MINUTE)))
    for (const { level, kind, text } of await done(hf.findings())) reported.add(`${level} ${kind}: ${text}`)
  }

  expect([...reported].filter((each) => each.startsWith('bad'))).toEqual([])
  expect([...reported]).toContainEqual(
    expect.stringMatching(/^warn dead_letters: .*concurrency key 2 has 40 of the 40/),
  )
  expect(HEALTHY.filter((tenant) => runs.get(tenant) !== 2)).toEqual([])
  expect(await done(hf.get(invoice.id))).toMatchObject({ state: 'scheduled' })
  const count = (filter: object) => done(hf.count(filter))
  expect([await count({ state: 'dlq' }), await count({ state: 'dlq', concurrencyKey: FAILS })]).toEqual([40, 40])
  expect([await count({ state: 'cancelled' }), await count({ concurrencyKey: LEAVES })]).toEqual([0, 0])
  expect(await count({ state: 'completed' })).toBe(2 * 496 + (runs.get(FLOODS) ?? 0))
})
