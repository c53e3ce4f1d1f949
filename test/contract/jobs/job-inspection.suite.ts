/** Follows stored jobs from a second client with Stately's package, and compares their paths with the diagram's. */
import { createInspector, type StatelyInspectionEvent } from '@statelyai/inspect'
import { defineJob, type Holdfast, handle, RetryAfter, Snooze } from 'holdfast'
import { type InspectJobsOptions, inspectJobs } from 'holdfast/xstate'
import { expect, it } from 'vitest'
import { transitionsOf } from '#dist/src/admin/jobs/job-path.js'
import { eventually } from '../../support/event.ts'
import { claimOne, complete, put, release, requeue, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

function follow(hf: Holdfast, options: InspectJobsOptions) {
  const messages: StatelyInspectionEvent[] = []
  const { inspect } = createInspector({ send: (message) => messages.push(message) })
  const subscription = inspectJobs(hf, { poll: 10, ...options }, inspect)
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
    expect(live.actors()).toEqual([id])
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
    await Promise.all(Array.from({ length: 60 }, () => hf.enqueue('task', 1)))
    const { id } = await hf.enqueue('task', 1, { after: [running.id] })
    const live = follow(hf, { queue: 'default' })
    await live.reaches(running.id, 'queue claim')
    await eventually((see) => see(live.actors().length) === 51, 'the running and the 50 newest jobs')
    await hf.remove(id)
    await live.reaches(id, 'hold xstate.stop')
    await sendAck(raw, complete(running))
    await live.reaches(running.id, 'queue claim complete')
  })
}
