/** Runs jobs that take from two named limits on a worker of 1.0.0 and a current one. */
import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import type * as holdfast from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { silent } from '../../../support/silent.ts'
import { CHAOS_STORES } from '../../chaos/stores.ts'
import { CURRENT_DIST, useRelease } from '../../stores/released/use-release.ts'

const previousDist = useRelease('1.0.0')
const key = 'acme'

async function open(dist: string, url: string) {
  const { connect, defineJob, defineLimit, handle }: typeof holdfast = await import(join(dist, 'src/index.js'))
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  const all = defineLimit('all', [{ limit: 100, per: '1h' }])
  const tenant = defineLimit('tenant', [{ limit: 8, per: '2m' }])
  const calls: string[] = []
  const grants: holdfast.LimitGrant[] = []
  const handler = handle(defineJob<boolean>('sync'), async (awaitsIo, ctx) => {
    await ctx.take(all)
    if (awaitsIo) await stat('.').then(() => calls.push(ctx.jobId))
    grants.push(await ctx.take(tenant, { key }))
  })
  return {
    hf,
    all,
    tenant,
    calls,
    grants,
    start: (concurrency: number) => hf.worker({ handlers: [handler], concurrency }),
  }
}

test.each(['sqlite', 'postgres', 'redis'])(
  'keeps the quota beside 1.0.0, and repeats no awaited call, on %s',
  async (name) => {
    const store = await CHAOS_STORES[name]()
    onTestFinished(() => store.stop())
    const [previous, current] = [await open(previousDist(), store.url), await open(CURRENT_DIST, store.url)]
    const { hf, all, tenant } = current
    const enqueue = (count: number, input: boolean) => hf.enqueueMany(Array(count).fill({ job: 'sync', input }))
    const status = async () => ({ ...(await hf.stats()).counts, ...(await hf.limitUsage(tenant, { key })) })
    const blocker = await hf.take(tenant, { key, cost: 8 })

    // The current worker suspends five jobs, and is then full. Only the previous release can resume them at first.
    await current.start(4)
    const [cancelled] = await enqueue(5, false)
    await expectEventually(status).toMatchObject({ scheduled: 5 })
    const callers = [...(await enqueue(4, true))]
    await expectEventually(status).toMatchObject({ running: 4, waiting: 9 })
    await previous.start(8)
    callers.push(...(await enqueue(4, true)))
    await expectEventually(status).toMatchObject({ running: 8, waiting: 13 })
    await hf.cancel(cancelled.id)

    await blocker.settle(4)
    await expectEventually(status).toMatchObject({ completed: 4, waiting: 8, windows: [{ used: 8 }] })
    expect([previous.grants.length, current.grants.length]).toEqual([4, 0])
    for (const completed of [8, 12]) {
      await Promise.all([...previous.grants.splice(0), ...current.grants.splice(0)].map((grant) => grant.settle(0)))
      await expectEventually(status).toMatchObject({ completed, waiting: 12 - completed, windows: [{ used: 8 }] })
    }
    expect([...previous.calls, ...current.calls].sort()).toEqual(callers.map(({ id }) => id).sort())
    expect(await hf.limitUsage(all)).toMatchObject({ windows: [{ used: 12 }] })
  },
  120_000,
)
