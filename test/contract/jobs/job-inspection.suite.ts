/** Follows stored jobs from a second client with Stately's package, and compares their paths with the diagram's. */
import { createInspector, type StatelyInspectionEvent } from '@statelyai/inspect'
import { defineJob, type Holdfast, handle, RetryAfter, retry, Snooze } from 'holdfast'
import { type InspectJobsOptions, inspectJobs, type JobInspector } from 'holdfast/xstate'
import { expect, it, vi } from 'vitest'
import type { AnyMachineSnapshot } from 'xstate'
import { PacedReader } from '#dist/src/actors/kernel/paced-reader.js'
import { readBudgetOf } from '#dist/src/actors/kernel/read-budget.js'
import { transitionsOf } from '#dist/src/admin/jobs/job-path.js'
import type { Backend } from '#dist/src/backends/backend.js'
import { clientInternals } from '#dist/src/client/client-internals.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { JobFollower } from '#dist/src/integrations/xstate/jobs/job-follower.js'
import { eventually, gate } from '../../support/event.ts'
import {
  claim,
  claimOne,
  complete,
  dead,
  definition,
  put,
  release,
  requeue,
  retryIn,
  sendAck,
} from '../../support/protocol.ts'
import { expectValidSnapshots, snapshotsOf, socketInspector, storyOf } from '../../support/stately.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

/** A busy test machine would use up the read budget, which has its own tests in virtual time. */
function inspectUnpaced(hf: Holdfast, options: InspectJobsOptions, inspector: JobInspector) {
  vi.spyOn(readBudgetOf(clientInternals(hf).engine.backend), 'pauseAfter').mockReturnValue(0)
  return inspectJobs(hf, { poll: 20, ...options }, inspector)
}

function follow(hf: Holdfast, options: InspectJobsOptions) {
  const messages: StatelyInspectionEvent[] = []
  const { inspect } = createInspector({ send: (message) => messages.push(message) })
  const subscription = inspectUnpaced(hf, options, inspect as JobInspector)
  const moves = (id: string) =>
    messages.flatMap((each) =>
      each.type === '@xstate.snapshot' && each.sessionId === `job:${id}`
        ? [
            {
              event: each.event.type,
              ...(each.snapshot as unknown as { value: string; status: string; context: object }),
            },
          ]
        : [],
    )
  const path = (id: string): string =>
    moves(id)
      .map(({ event }) => event)
      .join(' ')
  const reaches = (id: string, expected: string) => eventually((see) => see(path(id)) === expected, expected)
  const actors = () => messages.flatMap((each) => (each.type === '@xstate.actor' ? [each.name] : []))
  return { ...subscription, messages, moves, reaches, actors }
}

/** Checks the path that a new inspection reports, and that the diagram has the same transitions. */
async function expectPath(hf: Holdfast, id: string, expected: string): Promise<void> {
  const late = follow(hf, { id })
  await late.reaches(id, expected)
  late.unsubscribe()
  const job = (await hf.get(id)) ?? expect.unreachable()
  const drawn = transitionsOf(job, await hf.attempts(id), job.parents, (await hf.explain(id))?.steps?.suspended)
  expect(drawn.flatMap(({ from, to, times }) => Array(times).fill(`${from} ${to}`)).sort()).toEqual(
    late
      .moves(id)
      .map(({ value }, index, all) => `${all[index - 1]?.value ?? null} ${value}`)
      .sort(),
  )
}

/** Polls the queue only when the test asks, so that each poll has a known number of changes. */
async function pollByHand(hf: Holdfast) {
  const [states, notices]: [Record<string, unknown>, string[]] = [{}, []]
  const next = new JobFollower({
    reader: new PacedReader(clientInternals(hf).engine.backend),
    report: (event) => {
      if (event.type !== '@xstate.snapshot') return
      const { status, value } = event.snapshot as AnyMachineSnapshot
      states[event.actorRef.sessionId.replace('job:', '')] = status === 'stopped' ? status : value
    },
    notify: (message) => void (notices.includes(message) || notices.push(message)),
  }).followQueue('default')
  await next()
  return { next, notices, states: () => ({ ...states }) }
}

/** Runs the next jobs, of which every tenth fails. Returns their states by id. */
async function runJobs(raw: Backend, count: number): Promise<Record<string, string>> {
  const states: Record<string, string> = {}
  const acks = (await claim(raw, { limit: count })).map((job, index) => {
    const state = index % 10 > 0 ? 'completed' : index % 20 > 0 ? 'dlq' : 'retry_wait'
    states[job.id] = state
    return { completed: complete(job), dlq: dead(job), retry_wait: retryIn(job, 86_400_000) }[state]
  })
  expect(acks).toHaveLength(count)
  await raw.call('job.ackAndClaim', { acks, claims: [], resend: false })
  return states
}

export function jobInspectionSuite({ harness }: SuiteContext): void {
  it('shows a job that retries, snoozes, sleeps and is woken as one actor', async () => {
    const [hf, viewer] = [await harness().connect(), await harness().connect()]
    let runs = 0
    const order = handle(defineJob<string, string>('order'), async (_input, ctx) => {
      runs += 1
      if (runs === 1) throw new RetryAfter('1h', { message: 'declined' })
      if (runs === 2) throw new Snooze('1h')
      await ctx.sleep('rest', '1h')
      await ctx.waitFor('paid', { timeout: '1h' })
      return 'secret output'
    })
    const { id } = await hf.enqueue('order', 'secret input')
    const live = follow(viewer, { queue: 'default' })
    let path = 'queue'
    const expectNext = async (events: string): Promise<void> => {
      path += ` ${events}`
      await live.reaches(id, path)
      await expectPath(viewer, id, path)
      await harness().advance(1_000)
    }
    for (const end of ['retry', 'wait', 'wait', 'wait']) {
      await hf.runUntilEmpty({ handlers: [order] })
      await expectNext(`claim ${end}`)
      await (runs < 4 ? hf.retryNow(id) : hf.signal(id, 'paid', 'secret signal'))
      await expectNext('due')
    }
    await hf.runUntilEmpty({ handlers: [order] })
    await expectNext('claim complete')
    expect(live.actors()).toEqual([id, 'rest', 'paid'])
    const error = { code: expect.any(String), message: 'declined' }
    expect(
      live
        .moves(id)
        .slice(0, 5)
        .map(({ context }) => context),
    ).toEqual([0, 1, 1, 1, 2].map((attempt, index) => ({ type: 'order', attempt, error: index < 2 ? null : error })))
    expect(live.moves(id).at(-1)?.status).toBe('done')
    expect(JSON.stringify(live.messages)).not.toContain('secret')
  })

  it('starts a snoozed job in queued', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    for (const started of [true, false]) {
      const { id } = await put(raw)
      await sendAck(raw, { ...release(await claimOne(raw)), kind: 'release', started, delayMs: 3_600_000 })
      await expectPath(hf, id, 'queue claim wait')
      await harness().advance(1_000)
      await hf.cancel(id)
      await expectPath(hf, id, 'queue claim wait cancel')
    }
  })

  it('keeps the delay of a job that is promoted, released and recovered', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    const { id } = await put(raw, { delayMs: 3_600_000 })
    await harness().advance(1_000)
    await hf.retryNow(id)
    const first = await claimOne(raw)
    await expectPath(hf, id, 'schedule due claim')
    await harness().advance(1_000)
    await sendAck(raw, release(first))
    const second = await claimOne(raw)
    await harness().advance(600_000)
    await raw.call('lease.reap', { decisions: [requeue(second)], limit: 1 })
    await sendAck(raw, complete(await claimOne(raw)))
    await expectPath(hf, id, 'schedule due claim release claim expire claim complete')
  })

  it('finds a running job behind a backlog, and stops the actor of a removed job', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    await put(raw)
    const running = await claimOne(raw)
    await hf.enqueueMany(Array.from({ length: 60 }, () => ({ job: defineJob('task'), input: 1 })))
    const live = follow(hf, { queue: 'default' })
    await live.reaches(running.id, 'queue claim')
    const failing = await claimOne(raw)
    await sendAck(raw, retryIn(failing, 3_600_000))
    await live.reaches(failing.id, 'queue claim retry')
    await hf.remove(failing.id)
    await live.reaches(failing.id, 'queue claim retry xstate.stop')
    await sendAck(raw, complete(running))
    await live.reaches(running.id, 'queue claim complete')
    expect(live.actors()).toEqual([running.id, failing.id])
  })

  const backlogs: Record<string, (index: number) => Partial<JobDefinition>> = {
    'in order of arrival': () => ({}),
    'with priorities': (index) => ({ priority: Math.floor(index / 40) }),
    'of a fair queue': (index) => ({ concurrencyKey: `tenant-${Math.floor(index / 130)}` }),
  }
  for (const [title, optionsOf] of Object.entries(backlogs))
    it(`shows every short job that runs, and no job that only waits, behind a backlog ${title}`, async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      if (title.includes('fair')) await hf.setPolicy('default', { fair: true })
      await raw.call('job.enqueue', { jobs: Array.from({ length: 390 }, (_, index) => definition(optionsOf(index))) })
      const polled = await pollByHand(hf)
      const expected: Record<string, string> = {}
      for (let round = 0; round < 6; round += 1) {
        Object.assign(expected, await runJobs(raw, 40))
        await polled.next()
      }
      expect(polled.states()).toEqual(expected)
      expect(polled.notices).toEqual([])
    })

  it('shows old jobs that wake and finish behind many newer ones', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    const jobs = Array.from({ length: 130 }, (_, index) => definition({ delayMs: (index % 13 ? 9 : 1) * 3_600_000 }))
    await raw.call('job.enqueue', { jobs: [...jobs, ...Array.from({ length: 120 }, () => definition())] })
    await runJobs(raw, 120)
    await harness().advance(60_000)
    const polled = await pollByHand(hf)
    const before = polled.states()
    await harness().advance(3_600_000)
    const expected = await runJobs(raw, 10)
    await polled.next()
    expect(polled.states()).toEqual({ ...before, ...expected })
  })

  it('shows a sample with all failures above 50 jobs per poll, and says so once', async () => {
    const [hf, raw] = [await harness().connect(), await harness().raw()]
    await raw.call('job.enqueue', { jobs: Array.from({ length: 400 }, () => definition()) })
    const polled = await pollByHand(hf)
    for (const shown of [50, 100]) {
      const failures = Object.entries(await runJobs(raw, 150)).filter(([, state]) => state !== 'completed')
      await polled.next()
      expect(polled.states()).toMatchObject(Object.fromEntries(failures))
      expect(Object.keys(polled.states())).toHaveLength(shown)
    }
    expect(polled.notices).toEqual([expect.stringContaining('a sample')])
  })

  it("shows a workflow's steps, retry, signal and sub-jobs in order over a WebSocket", async () => {
    const [hf, viewer] = [await harness().connect(), await harness().connect()]
    const [pack, label] = [defineJob<string, string>('pack'), defineJob<string, string>('label', { queue: 'print' })]
    const order = defineJob<string, string>('order', { workflow: true })
    let tries = 0
    const handlers = [
      handle(pack, async () => 'SECRET'),
      handle(label, async () => 'SECRET'),
      handle(order, async (_input, ctx) => {
        await ctx.step('reserve', () => 'SECRET')
        await ctx.step('charge', () => (++tries === 1 ? Promise.reject(new Error('declined')) : 'SECRET'), {
          retry: retry.fixed(3, '1h'),
        })
        await ctx.waitFor('approved', { timeout: '9h' })
        await ctx.invoke('pack', pack, 'SECRET')
        await ctx.invoke('label', label, 'SECRET')
        return ctx.step('ship', () => 'SECRET')
      }),
    ]
    const { id } = await hf.enqueue(order, 'SECRET')
    const live = await socketInspector()
    const subscription = inspectUnpaced(viewer, { queue: 'default' }, live.inspect as JobInspector)
    const run = () => hf.runUntilEmpty({ handlers, queues: ['default', 'print'] })
    await run()
    await live.shows('charge', 'backoff')
    await harness().advance(3_600_001)
    await run()
    await live.shows('approved', 'waiting')
    await hf.signal(id, 'approved', 'SECRET')
    await harness().worker(hf, { handlers, queues: ['default', 'print'] })
    await live.shows(id, 'completed')
    subscription.unsubscribe()
    const late = await socketInspector()
    inspectJobs(viewer, { id }, late.inspect)
    await late.shows(id, 'completed')

    for (const { messages } of [live, late]) {
      expectValidSnapshots(messages)
      expect(JSON.stringify(messages)).not.toContain('SECRET')
      const story = storyOf(messages).map((line) => line.replaceAll(id, 'order'))
      expect(story.filter((line) => !/^(order|pack|label) gets (queue|claim|wait|due)$/.test(line))).toEqual([
        'order is created',
        ...['reserve is created by order', 'reserve gets complete'],
        ...['charge is created by order', 'charge gets retry', 'charge gets due', 'charge gets complete'],
        ...['approved is created by order', 'order gets signal.approved', 'approved gets complete'],
        ...['pack', 'label'].flatMap((name) => [
          `${name} is created by order`,
          `${name} gets xstate.init from order`,
          `${name} gets complete`,
          `order gets xstate.done.actor.${name} from ${name}`,
        ]),
        ...['ship is created by order', 'ship gets complete', 'order gets complete'],
      ])
      const error = { code: expect.any(String), message: 'declined' }
      expect(snapshotsOf(messages, 'charge')).toMatchObject([
        { value: 'backoff', context: { tries: 1, backoffMs: 3_600_000, error } },
        { value: 'running', context: { tries: 2, backoffMs: null } },
        { value: 'completed', status: 'done', context: { tries: 2 } },
      ])
    }
    expect(storyOf(late.messages).join(', ').replaceAll(id, 'order')).toContain(
      'order gets wait, order gets signal.approved, order gets due, order gets claim, approved gets complete',
    )
  })

  it('shows the steps of a running job, a fan-out that fails, and a wait that loses its race', async () => {
    const hf = await harness().connect()
    const resize = defineJob<number, number>('resize', { retry: retry.fixed(1, 0) })
    const album = defineJob('album', { workflow: true })
    const released = gate()
    const handlers = [
      handle(resize, async (size) => (size === 21 ? Promise.reject(new Error('too large')) : size)),
      handle(album, async (_input, ctx) => {
        await ctx.step('list', () => 1)
        await ctx.step('slow', () => released.passed)
        await Promise.race([ctx.waitFor('stop', { timeout: '1h' }), ctx.sleep('pause', 1)])
        await ctx.invokeMany('sizes', resize, [...Array(22).keys()])
      }),
    ]
    const { id } = await hf.enqueue(album, null, { maxAttempts: 1 })
    const live = await socketInspector()
    const notices: string[] = []
    inspectUnpaced(hf, { id }, { next: live.inspect.next, notice: (text) => notices.push(text) } as JobInspector)
    await harness().worker(hf, { handlers, concurrency: 1 })
    await live.shows('list', 'completed')
    released.open()
    await live.shows(id, 'dlq')
    await eventually(() => snapshotsOf(live.messages, 'stop').at(-1)?.status === 'stopped', 'the open wait')
    expectValidSnapshots(live.messages)
    const ends = ['pause', 'sizes', 'sizes #1', 'sizes #21', 'sizes #22'].map(
      (name) => snapshotsOf(live.messages, name).at(-1)?.value,
    )
    expect(ends).toEqual(['completed', 'failed', 'completed', undefined, 'dlq'])
    expect(storyOf(live.messages)).toContain(`${id} gets xstate.error.actor.sizes #22 from sizes #22`)
    expect(notices).toEqual([expect.stringContaining('fan-out')])
  })
}
