/** What somebody does to one job from the dashboard: once, and only with the right to it. */
import { afterAll, describe, expect, test } from 'vitest'
import type { JobActed } from '#dist/src/dashboard/job-api.js'
import { ask, board } from '../support/dashboard.ts'
import { failureOf } from '../support/failure-of.ts'
import * as protocol from '../support/protocol.ts'

const { client, served, store } = board('acts')
afterAll(() => client.close())

const act = (what: string, job: string, body: object = {}, wish = {}): Promise<JobActed> =>
  ask(served, `POST jobs/:lane/:id/${what}`, { job, body: { requestId: 'r1', ...body }, ...wish })

let queues = 0

async function deadJob(input: unknown): Promise<string> {
  const queue = `lane-${++queues}`
  const { id } = await client.enqueue('task', input, { queue })
  await protocol.settle(store, protocol.dead(await protocol.claimOne(store, { queues: [queue] })))
  return id
}

const replaysOf = async (id: string): Promise<number> =>
  (await client.list({ limit: 500 })).jobs.filter(({ replayOf }) => replayOf === id).length

describe('POST jobs/:lane/:id', () => {
  test('a replay that is asked for twice is one, also of another process', async () => {
    const id = await deadJob({ n: 1 })
    const told: unknown[] = []
    const wish = { told: (action: unknown) => told.push(action) }
    const [first, second] = await Promise.all([act('replay', id, {}, wish), act('replay', id, {}, wish)])
    const other = board('acts')
    const third = await ask<JobActed>(other.served, 'POST jobs/:lane/:id/replay', {
      job: id,
      body: { requestId: 'r1' },
    })
    await other.client.close()
    expect([second?.id, third.id]).toEqual([first?.id, first?.id])
    expect(await replaysOf(id)).toBe(1)
    expect(told).toEqual([{ action: 'replay', subject: id }])
    await act('replay', id, { requestId: 'r2' })
    expect(await replaysOf(id)).toBe(2)
  })

  test('an edited input keeps what was hidden and left as it was shown', async () => {
    const at = new Date('2030-01-01')
    const id = await deadJob({ at, card: '4711', to: 'anna', many: 2n })
    const redact = (value: unknown): unknown => ({ ...(value as object), card: '***' })
    const input = { at: at.toISOString(), card: '***', to: 'ben', many: { $bigint: '3' } }
    const replay = await act('replay', id, { input }, { redact })
    expect((await client.get(replay.id ?? ''))?.input).toEqual({ at, card: '4711', to: 'ben', many: 3n })
  })

  test('waiting jobs are made ready, cancelled and removed', async () => {
    const { id } = await client.enqueue('later', null, { delay: '1h' })
    expect(await act('retry', id)).toMatchObject({ outcome: 'ready', id: null })
    expect(await act('cancel', id)).toMatchObject({ outcome: 'cancelled' })
    expect(await act('remove', id)).toMatchObject({ outcome: 'removed' })
    expect(await act('remove', id)).toMatchObject({ outcome: 'removed' })
    expect(await client.get(id)).toBeNull()
  })

  test('refuses who may not, what is not there and what does not fit', async () => {
    const { id } = await client.enqueue('later', null, { delay: '1h' })
    const failures = [
      act('cancel', id, {}, { access: { can: new Set(['replay']) } }),
      act('cancel', id, {}, { access: { queues: ['mail'] } }),
      act('replay', id),
      act('cancel', id, { requestId: '' }),
      act('cancel', id, { now: true }),
    ].map(failureOf)
    const codes = (await Promise.all(failures)).map(({ code }) => code)
    expect(codes).toEqual(['FORBIDDEN', 'JOB_NOT_FOUND', 'INVALID_STATE', 'INVALID_ARGUMENT', 'INVALID_ARGUMENT'])
    expect((await client.get(id))?.state).toBe('scheduled')
  })
})
