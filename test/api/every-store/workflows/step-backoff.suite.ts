/** What operators see of a step that waits for its next try, and how they end the backoff. */
import { type DashboardOptions, defineJob, type Holdfast, handle, retry, Snooze } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { expect, it } from 'vitest'
import { retryUntil } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const HOUR = 3_600_000
const ERROR = 'card 4242 was declined'
type Plan = 'alone' | 'two' | 'sleep' | 'wait' | 'then sleep' | 'snooze'
const order = defineJob<Plan>('order', { workflow: { stepRetry: retry.fixed(5, '1h') } })

async function stage(hf: Holdfast, plan: Plan, length = 1) {
  const bank = { isDown: true, calls: 0 }
  const charge = (): void => {
    bank.calls += 1
    if (bank.isDown) throw plan === 'snooze' ? new Snooze('1h') : new Error(ERROR)
  }
  const handler = handle(order, async (_, ctx) => {
    await Promise.all([
      ctx.step('charge', charge),
      plan === 'two' && ctx.step('tax', charge),
      plan === 'sleep' && ctx.sleep('nap', '30m'),
      plan === 'wait' && ctx.waitFor('go', { timeout: '30m' }),
    ])
    if (plan === 'then sleep') {
      await ctx.sleep('nap', '30m')
      await ctx.step('ship', charge)
    }
  })
  const run = () => hf.runUntilEmpty({ handlers: [handler] })
  const [{ id }] = await hf.enqueueMany(Array.from({ length }, () => ({ job: order, input: plan })))
  await run()
  return { id, bank, run }
}

const api = async (hf: Holdfast, path: string, options: DashboardOptions = {}) =>
  (await hf.dashboard({ authorize: () => 'read', ...options })(new Request(`http://localhost/api/${path}`))).json()

export function stepBackoffSuite({ harness }: SuiteContext): void {
  it('shows the error, the tries and the next try', async () => {
    const hf = await harness().connect()
    const { id, run } = await stage(hf, 'alone')
    await hf.retryNow(id)
    await run()
    const [step] = await hf.steps(id)
    const [failure, nextTryAt] = [{ message: ERROR }, step.at + HOUR]
    expect(step).toMatchObject({ outcome: 'open', failure, retry: { tries: 2, nextTryAt } })
    expect(await hf.explain(id)).toMatchObject({
      summary: expect.stringMatching(
        `^waiting to retry a step;.* 'charge' failed 2 times: ${ERROR}; try 3 is due in 60 min$`,
      ),
      nextAction: { kind: 'retry_at' },
      steps: { waits: [], retrying: [{ name: 'charge', tries: 2, failure, nextTryAt }] },
    })
    expect((await api(hf, `jobs/${id}/steps`)).steps).toMatchObject([{ failure, retry: { tries: 2, nextTryAt } }])
  })

  it('names the failing step of a job that has missed its deadline, and redacts its error', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(order, 'alone', { deadline: harness().now() + 1.5 * HOUR })
    const handlers = [handle(order, (_, ctx) => ctx.step('charge', () => Promise.reject(new Error(ERROR))))]
    for (const ms of [0, 2 * HOUR]) {
      await harness().advance(ms)
      await hf.runUntilEmpty({ handlers })
    }
    expect(await hf.explain(id)).toMatchObject({
      dlqCode: 'DEADLINE_EXCEEDED',
      summary: expect.stringContaining(`'charge' failed once: ${ERROR}`),
      suggestedAction: expect.stringContaining("'charge' kept failing"),
    })
    const redact = (value: unknown) => JSON.parse(JSON.stringify(value ?? null).replaceAll('card 4242', 'a card'))
    const page = JSON.stringify(await api(hf, `jobs/${id}`, { redact }))
    expect([page.includes('a card was declined'), page.includes('card 4242')]).toEqual([true, false])
  })

  it('lists the jobs that are in a backoff', async () => {
    const hf = await harness().connect()
    const { id } = await stage(hf, 'wait')
    await stage(hf, 'snooze')
    const waitingFor = [
      { kind: 'signal', names: ['go'] },
      { kind: 'sleep', reason: 'backoff' },
    ]
    expect((await hf.list({ waitingFor: 'backoff' })).jobs).toMatchObject([{ id, waitingFor }])
    expect((await hf.list({ waitingFor: 'sleep' })).jobs.map((job) => job.id)).not.toContain(id)
  })

  it('reports an outage as a finding with its error', async () => {
    const hf = await harness().connect()
    await stage(hf, 'alone', 10)
    const worker = await hf.worker({ handlers: [handle(order, () => {})] })
    await retryUntil(async () => (await hf.workers()).length > 0 || undefined, 'the heartbeat')
    expect((await hf.findings()).filter(({ queue }) => queue === 'default')).toMatchObject([
      {
        kind: 'failing',
        level: 'bad',
        text: expect.stringMatching(`^10 of 10 attempts and step tries failed .* after ${ERROR}$`),
        advice: expect.stringContaining('--waiting-for backoff'),
        dashboardPath: '/jobs?waitingFor=backoff&queue=default',
      },
    ])
    await worker.stop()
  })

  it('redacts the error on the dashboard', async () => {
    const hf = await harness().connect()
    const { id } = await stage(hf, 'two', 5)
    await retryUntil(async () => (await api(hf, 'overview')).retried?.[0].text ?? undefined, 'the search')
    for (const path of [`jobs/${id}`, `jobs/${id}/steps`, 'overview']) {
      const reply = JSON.stringify(await api(hf, path, { redact: () => 'withheld' }))
      expect(reply, path).toContain('withheld')
      expect(reply, path).not.toContain('declined')
    }
  })

  it('shows the error only to a client with the codec, also in the top errors', async () => {
    const hf = await harness().connect({ codec: encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } }) })
    const { id } = await stage(hf, 'alone', 3)
    await retryUntil(async () => (await api(hf, 'overview')).retried?.[0].text ?? undefined, 'the search')
    expect((await api(hf, 'overview')).retried).toMatchObject([{ type: 'order', text: ERROR, count: 3, isMore: false }])
    expect((await hf.explain(id))?.summary).toContain(ERROR)
    const keyless = await harness().connect()
    expect(JSON.stringify([await keyless.explain(id), await keyless.steps(id)])).not.toContain('declined')
  })

  it('retryNowMany ends every backoff of a job, once', async () => {
    const hf = await harness().connect()
    const { id, bank, run } = await stage(hf, 'two')
    for (const dryRun of [true, false]) expect(await hf.retryNowMany({}, { dryRun })).toMatchObject({ done: 1 })
    await run()
    await hf.signal(id, 'unrelated')
    await run()
    expect([bank.calls, (await hf.get(id))?.state]).toEqual([4, 'scheduled'])
    bank.isDown = false
    await hf.retryNowMany({ waitingFor: 'backoff' })
    await run()
    expect([bank.calls, (await hf.get(id))?.state]).toEqual([6, 'completed'])
  })

  it.each([
    ['sleep', 'nap'],
    ['wait', 'go'],
  ] as const)('retryNowMany ends a backoff, but not the earlier %s beside it', async (plan, name) => {
    const hf = await harness().connect()
    const { id, bank, run } = await stage(hf, plan)
    bank.isDown = false
    expect(await hf.retryNowMany({})).toMatchObject({ done: 1 })
    await run()
    expect((await hf.explain(id))?.steps).toMatchObject({ done: 1, waits: [{ name }], unawaited: [] })
    expect(await hf.retryNowMany({})).toMatchObject({ done: 0, skipped: 1 })
  })

  it('retryNowMany skips a step that has snoozed', async () => {
    const hf = await harness().connect()
    await stage(hf, 'snooze')
    expect(await hf.retryNowMany({})).toMatchObject({ done: 0, skipped: 1 })
  })

  it('retryNowMany has no effect on a job that starts to sleep after the scan', async () => {
    const hf = await harness().connect()
    const { id, bank, run } = await stage(hf, 'then sleep')
    bank.isDown = false
    const admin = await harness().connect({
      wrap: (store) =>
        over(store, {
          call: async (type, request) => {
            if (type === 'job.signal') await hf.retryNow(id).then(run)
            return store.call(type, request)
          },
        }),
    })
    expect(await admin.retryNowMany({})).toMatchObject({ done: 0, skipped: 1 })
    expect(await hf.get(id)).toMatchObject({ state: 'scheduled', waitingFor: [{ kind: 'sleep' }] })
    bank.isDown = true
    await hf.retryNow(id).then(run)
    expect((await hf.explain(id))?.steps?.retrying).toMatchObject([{ name: 'ship', tries: 1 }])
  })
}
