/** Checks that the dashboard's requests act only on the jobs and waits that they name, and report true figures. */
import { type DashboardPerson, defineJob, type Holdfast, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Problem, QueueKeys, QueueUpdateResult, ScheduleActionResult } from '#dist/src/admin/api.js'
import type { Causes, Job, JobActionResult, JobLogs, Jobs, Operation, OperationCount } from '#dist/src/admin/job-api.js'
import type { JobTypeDetail, JobTypes } from '#dist/src/admin/type-api.js'
import { eventually } from '../../support/event.ts'
import { flowOf, runFlows, startFlows } from '../../support/order-flow.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const HEADERS = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
const SHOP_ONLY: DashboardPerson = { can: 'all', queues: ['shop'] }
const PAYROLL = flowOf('payroll', 'hr')

function apiOf(hf: Holdfast, user: DashboardPerson | 'act' | 'read' = 'act') {
  const handler = hf.dashboard({ authorize: () => user })
  return async <Reply>(path: string, fields?: object): Promise<Reply & { status: number }> => {
    const body = JSON.stringify({ requestId: crypto.randomUUID(), ...fields })
    const response = await handler(
      new Request(`http://localhost/api/${path}`, fields && { method: 'POST', headers: HEADERS, body }),
    )
    return { ...((await response.json()) as Reply), status: response.status }
  }
}

/** A time after every change so far, also if the store's clock is slightly ahead. */
const asOfNow = (): number => Date.now() + 60_000

export function dashboardActionsSuite({ harness }: SuiteContext): void {
  describe('dashboard actions', () => {
    it('counts the sub-jobs and dependent jobs that a cancellation has reached', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf, SHOP_ONLY)
      const [checkout, pay] = [defineJob('checkout', { queue: 'shop' }), defineJob('pay', { queue: 'hr' })]
      const roots = await hf.enqueueMany(Array(3).fill({ job: checkout, input: null }))
      for (const { id } of roots) {
        const child = await hf.enqueue(pay, null, { after: id })
        await hf.enqueue(pay, null, { after: [id, child.id] })
        await hf.enqueue(pay, null, { after: id, onParentFailure: 'wait' })
      }
      const worker = await hf.worker({ handlers: [handle(checkout, (_, ctx) => ctx.invoke('pay', pay, null))] })
      await eventually(async () => (await hf.stats()).counts.scheduled === 3, 'the callers are suspended')
      await worker.stop()
      expect(await api<JobActionResult>(`jobs/${roots[0]?.id}/cancel`, {})).toMatchObject({ related: 3 })
      const { id } = await api<Operation>('operations', { action: 'cancel', filter: {}, asOf: asOfNow() })
      await hf.result(id)
      expect(await api<Operation>(`operations/${id}`)).toMatchObject({ done: 2, related: 6 })
      expect((await hf.stats()).counts.cancelled).toBe(12)
    })

    it('counts a dependent job once if the cancellation selects it too', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      let after = await hf.enqueue('task', null)
      for (let link = 0; link < 3; link += 1) after = await hf.enqueue('task', null, { after: after.id })
      const { id } = await api<Operation>('operations', { action: 'cancel', filter: {}, asOf: asOfNow() })
      await hf.result(id)
      const { done, related = 0 } = await api<Operation>(`operations/${id}`)
      expect(done + related).toBe(4)
    })

    it('replaces only the pause, the limit or the override that the user has seen', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf, SHOP_ONLY)
      for (const [path, target] of [
        ['queues/shop', {}],
        ['queues/shop/keys', { key: 'acme' }],
      ] as const) {
        const { pause } = await api<QueueUpdateResult>(path, { ...target, paused: true, seen: { pause: null } })
        await hf.pause('shop', { ...target, by: 'Bob' })
        expect(await api(path, { ...target, paused: true, seen: { pause: null } })).toMatchObject({ status: 409 })
        const refusal = await api<Problem>(path, { ...target, paused: false, seen: { pause } })
        expect(refusal).toMatchObject({ status: 409, error: { details: { current: { pause: { by: 'Bob' } } } } })
        const seen = refusal.error.details?.current
        expect(await api(path, { ...target, paused: false, seen })).toMatchObject({ status: 200 })
      }
      await hf.setPolicy('shop', { rate: { limit: 100, per: '1d' } })
      const limits = { rate: { limit: 90, per: '1s' } }
      expect(await api('queues/shop', { limits, seen: { rate: null } })).toMatchObject({ status: 409 })
      expect(await api('queues/shop', { limits, seen: { rat: null } })).toMatchObject({ status: 400 })
      expect(await hf.policy('shop')).toMatchObject({ paused: false, rate: { limit: 100 } })

      await hf.setKeyPolicy('shop', 'acme', { maxInFlight: 2 })
      const [{ override } = {}] = (await api<QueueKeys>('queues/shop/keys')).keys
      const removal = { key: 'acme', override: null, seen: { override } }
      expect(await apiOf(hf, { can: ['pause'] })('queues/shop/keys', removal)).toMatchObject({ status: 403 })
      expect(await api('queues/shop/keys', removal)).toMatchObject({ status: 200 })
      expect((await hf.keys('shop', { keys: ['acme'] })).keys).toMatchObject([{ override: null }])
    })

    it('reports a run of a unique schedule that enqueued no job', async () => {
      const hf = await harness().connect()
      await hf.schedule('sync', defineJob('sync', { unique: () => 'all' }), null, { cron: '0 0 29 2 *' })
      const run = () => apiOf(hf)<ScheduleActionResult>('schedules/sync/run', {})
      const first = await run()
      expect(first).not.toHaveProperty('deduplicated')
      expect(await run()).toMatchObject({ id: first.id, deduplicated: true })
    })

    it('runs the backoffs of a bulk retry, and ends no sleep or wait', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      const ids = await startFlows(hf, ['backoff', 'sleep', 'approval'])
      const request = { action: 'retry', filter: { states: ['scheduled'] }, asOf: asOfNow() }
      const count = await api<OperationCount>('operations/count', request)
      const { id } = await api<Operation>('operations', { ...request, expect: 3 })
      expect(await hf.result(id)).toEqual({ done: 1, skipped: 2, failed: 0 })
      expect(await Promise.all(ids.map(async (each) => (await hf.get(each))?.state))).toEqual([
        'queued',
        'scheduled',
        'scheduled',
      ])
      expect(count).toMatchObject({ total: { count: 1, isMore: false }, waiting: 2 })
    })

    it('spares the jobs that began a wait after the list of such waits was loaded', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      const [shown = ''] = await startFlows(hf, ['approval'])
      const { id: later } = await hf.enqueue(flowOf('order'), 'approval')
      const asOf = (await hf.get(later))?.createdAt ?? 0
      await eventually(async () => (await api<Jobs>('jobs')).nowMs > asOf + 1, 'the clock advances')
      await runFlows(hf)
      const { id } = await api<Operation>('operations', { action: 'cancel', filter: { waitingFor: 'signal' }, asOf })
      expect(await hf.result(id)).toEqual({ done: 1, skipped: 0, failed: 0 })
      expect((await hf.get(shown))?.state).toBe('cancelled')
      expect((await hf.get(later))?.state).toBe('scheduled')
    })

    it("shows the timeout of a wait, and not the end of a parallel step's backoff", async () => {
      const hf = await harness().connect()
      const both = handle(defineJob('both'), (_, ctx) =>
        Promise.all([
          ctx.step('call', () => Promise.reject(new Error('down')), { retry: retry.fixed(3, '1h') }),
          ctx.waitFor('approved', { timeout: '7d' }),
        ]),
      )
      const { id } = await hf.enqueue('both', null)
      await hf.runUntilEmpty({ handlers: [both] })
      const { summary, steps } = (await apiOf(hf)<Job>(`jobs/${id}`)).explanation
      expect(summary).toContain(`until ${new Date(steps?.waits[0]?.until ?? 0).toISOString().slice(0, 19)}Z`)
    })

    it('ends only the wait that a request names', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      const [id = ''] = await startFlows(hf, ['sleep'])
      const seenWait = async () => ({ leaseEpoch: (await api<Job>(`jobs/${id}`)).job.leaseEpoch })
      const sleep = await seenWait()
      expect(await apiOf(hf, 'read')(`jobs/${id}/retry`, sleep)).toMatchObject({ status: 403 })
      expect(await apiOf(hf, { can: 'all', queues: ['hr'] })(`jobs/${id}/retry`, sleep)).toMatchObject({ status: 404 })
      expect(await api(`jobs/${id}/retry`, { leaseEpoch: 'first' })).toMatchObject({ status: 400 })
      expect(await api(`jobs/${id}/retry`, sleep)).toMatchObject({ status: 200 })
      await runFlows(hf)
      for (const stale of [sleep, { leaseEpoch: null }])
        expect(await api(`jobs/${id}/retry`, stale)).toMatchObject({ status: 409 })
      // A wake-up that a refused request had stored would end the approval in this run.
      await hf.signal(id, 'approved', 'yes')
      await runFlows(hf)
      expect(await hf.result(id)).toBe('yes')
    })

    it('names the delay of a new job and of a retry, and accepts a request without a name', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      const flaky = defineJob('flaky', { retry: retry.fixed(9, '1h') })
      const run = () => hf.runUntilEmpty({ handlers: [handle(flaky, () => Promise.reject(new Error('down')))] })
      const { id } = await hf.enqueue(flaky, null, { delay: '1d' })
      const statusOf = async (body: object) => (await api(`jobs/${id}/retry`, body)).status
      expect(await statusOf({ leaseEpoch: null })).toBe(200)
      await run()
      expect(await statusOf({ leaseEpoch: null })).toBe(409)
      expect(await statusOf({ leaseEpoch: (await hf.get(id))?.leaseEpoch })).toBe(200)
      await run()
      expect(await statusOf({})).toBe(200)
    })

    it('counts the jobs of any filter, within the permissions of the user', async () => {
      const hf = await harness().connect()
      for (const job of [flowOf('order'), flowOf('order', 'hr'), flowOf('refund')]) await hf.enqueue(job, 'done')
      const request = { action: 'cancel', filter: { type: 'order' }, asOf: asOfNow() }
      expect(await apiOf(hf)('operations/count', request)).toMatchObject({ total: { count: 2 } })
      expect(await apiOf(hf, SHOP_ONLY)('operations/count', request)).toMatchObject({ total: { count: 1 } })
      expect(await apiOf(hf, 'read')('operations/count', request)).toMatchObject({ status: 403 })
      expect((await hf.list()).jobs.map(({ state }) => state)).toEqual(['queued', 'queued', 'queued'])
    })

    it('groups dead letters by step and by status code', async () => {
      const hf = await harness().connect()
      const api = apiOf(hf)
      await startFlows(hf, [
        { step: 'charge', error: 'HTTP 402 for order 1' },
        { step: 'charge', error: 'HTTP 402 for order 2' },
        { step: 'charge', error: 'HTTP 503 for order 3' },
        { step: 'ship', error: 'HTTP 503 for order 4' },
      ])
      const { causes } = await eventually(async () => {
        const reply = await api<Causes>('causes')
        return reply.isOver && reply
      }, 'the dead letters are scanned')
      expect(causes.map(({ count, step }) => `${count} ${step}`).sort()).toEqual(['1 charge', '1 ship', '2 charge'])
      expect((await api<Jobs>(`jobs?cause=${causes[0]?.id}`)).jobs).toHaveLength(2)
    })

    it('reports failed step tries and cancelled jobs by type, and the step error in the list', async () => {
      const hf = await harness().connect()
      await startFlows(hf, ['backoff', 'backoff'])
      for (const job of [flowOf('refund'), PAYROLL]) await hf.cancel((await hf.enqueue(job, 'done')).id)
      const api = apiOf(hf, { queues: ['shop'] })
      expect((await api<JobTypes>('types')).types).toMatchObject([
        { type: 'order', totals: { completed: 0, failed: 2 } },
        { type: 'refund', queues: ['shop'], totals: { cancelled: 1 } },
      ])
      expect((await api<JobTypeDetail>('types/refund')).totals.cancelled).toBe(1)
      expect((await api<JobTypeDetail>('types/payroll')).totals.cancelled).toBe(0)
      expect((await api<Jobs>('jobs?waitingFor=backoff')).jobs[0]?.failure).toBe(
        "step 'charge' failed: gateway is down",
      )
      const redacting = hf.dashboard({ authorize: () => 'read', redact: () => '(hidden)' })
      expect(await (await redacting(new Request('http://localhost/api/jobs'))).text()).not.toContain('gateway')
    })

    it.each([
      [3, undefined],
      [4, true],
    ])('reports whether a log of %i lines was cut to 3', async (lines, hasGap) => {
      const hf = await harness().connect()
      const chatty = handle(defineJob('chatty'), (_, ctx) => {
        for (let line = 0; line < lines; line += 1) ctx.log.info('working')
      })
      const job = await hf.enqueue('chatty', null)
      await hf.worker({ handlers: [chatty], keepLogs: 3 })
      await job.result()
      expect((await apiOf(hf)<JobLogs>(`jobs/${job.id}/logs`)).hasGap).toBe(hasGap)
    })
  })
}
