/** Tests the wait for a second named limit on the real event loops of threads and processes. */
import { randomUUID } from 'node:crypto'
import { connect, defineJob, handle, inThread } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { expectEventually } from '../../support/expect-eventually.ts'
import takeTwice, { all, tenant } from '../../support/handlers/second-take.mjs'
import { silent } from '../../support/silent.ts'

const sync = defineJob<boolean>('sync')
const MODULE = new URL('../../support/handlers/second-take.mjs', import.meta.url)

test.each([
  ['inline', handle(sync, takeTwice), 'has lent'],
  ['in a thread', inThread(sync, MODULE), 'keeps'],
  ['in a process', inThread(sync, MODULE, { isolation: 'process' }), 'keeps'],
])('suspends two takes in a row, and waits in memory after I/O (%s)', async (_, handler, secondWaiter) => {
  const hf = await connect(`memory:${randomUUID()}`, { logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  const used = async () => (await hf.limitUsage(all))?.windows[0]?.used
  const holder = defineJob<boolean>('holder')
  await hf.pauseLimit(tenant, { key: 'acme', for: '4m' })
  await hf.worker({ handlers: [handler, handle(holder, takeTwice)], concurrency: 2 })
  const jobs = [await hf.enqueue(holder, true), await hf.enqueue(sync, false)]
  await expectEventually(() => hf.limitUsage(tenant, { key: 'acme' })).toMatchObject({ waiting: 2 })
  await expectEventually(async () => [(await hf.stats()).counts.scheduled, await used()]).toEqual([1, 1])

  const waiter = await hf.enqueue(sync, true)
  const summary = expect.stringContaining(`'tenant', and ${secondWaiter} its slot`)
  await expectEventually(() => hf.explain(waiter.id)).toMatchObject({ summary })
  await hf.resumeLimit(tenant, { key: 'acme' })
  await Promise.all([...jobs, waiter].map((job) => job.result()))
  expect(await used()).toBe(3)
})
