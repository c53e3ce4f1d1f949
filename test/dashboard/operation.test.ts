/** Acts on many jobs from the dashboard: each of those that were seen once, and none that came after. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { openBackend } from '#dist/src/backends/open.js'
import { systemClock } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import type { Jobs, Operation } from '#dist/src/dashboard/job-api.js'
import { Child } from '../support/child.ts'
import { launchChromium } from '../support/chromium.ts'
import { ask, type Board, board, boardOn, serve } from '../support/dashboard.ts'
import { eventually } from '../support/event.ts'
import { failureOf } from '../support/failure-of.ts'
import * as protocol from '../support/protocol.ts'

let requests = 0

const operate = ({ served }: Board, body: object, wish = {}): Promise<Operation> =>
  ask(served, 'POST operations', {
    body: { requestId: `r${++requests}`, asOf: served.now(), expect: null, overMs: 0, filter: {}, ...body },
    ...wish,
  })

const ended = ({ served }: Board, { id }: { readonly id: string }): Promise<Operation> =>
  eventually(
    async () => {
      const operation = await ask<Operation>(served, 'GET operations/:id', { params: { id } })
      return !['waiting', 'running'].includes(operation.state) && operation
    },
    `operation ${id} ends`,
    10_000,
  )

async function deadLetters(
  { store }: Pick<Board, 'store'>,
  count: number,
  queue = 'default',
): Promise<readonly string[]> {
  const jobs = Array.from({ length: count }, () => protocol.definition({ queue }))
  for (let from = 0; from < count; from += 500) {
    await store.call('job.enqueue', { jobs: jobs.slice(from, from + 500) })
    const claimed = await protocol.claim(store, { queues: [queue], limit: 500 })
    await store.call('job.ackAndClaim', { acks: claimed.map(protocol.dead), claims: [], resend: false })
  }
  return jobs.map(({ id }) => id)
}

/** By source. */
async function replaysIn({ client }: Board): Promise<ReadonlyMap<string, number>> {
  const counts = new Map<string, number>()
  let cursor: string | null = null
  do {
    const page: Awaited<ReturnType<typeof client.list>> = await client.list({ limit: 500, cursor })
    for (const { replayOf } of page.jobs) if (replayOf !== null) counts.set(replayOf, (counts.get(replayOf) ?? 0) + 1)
    cursor = page.cursor
  } while (cursor !== null)
  return counts
}

/** A moment after which whatever comes is later. */
async function passed({ served }: Board): Promise<number> {
  const now = served.now()
  await eventually(() => served.now() > now, 'the clock goes on')
  return now
}

describe('POST operations', () => {
  const here = board()
  afterAll(() => here.client.close())

  test('replays what was seen, spread over a time, once, and is in no list', async () => {
    const ids = await deadLetters(here, 700, 'mail')
    const dying = await protocol.put(here.store, { queue: 'mail' })
    const asOf = await passed(here)
    await protocol.settle(here.store, protocol.dead(await protocol.claimOne(here.store, { queues: ['mail'] })))
    const late = [dying.id, ...(await deadLetters(here, 1, 'mail'))]
    const wish = {
      requestId: 'same',
      action: 'replay',
      filter: { queue: 'mail' },
      asOf,
      expect: 690,
      overMs: 3_600_000,
    }
    const [first, second] = [await operate(here, wish), await operate(here, wish)]
    expect(second.id).toBe(first.id)
    expect(await ended(here, first)).toMatchObject({
      state: 'done',
      done: 700,
      skipped: 0,
      failed: 0,
      total: 700,
      by: 'anna',
    })
    const replays = await replaysIn(here)
    expect(ids.every((id) => replays.get(id) === 1)).toBe(true)
    expect(late.filter((id) => replays.has(id))).toEqual([])
    const waiting = (await here.client.list({ queue: 'mail', state: 'scheduled', limit: 500 })).jobs.map(
      ({ runAt }) => runAt,
    )
    expect(Math.max(...waiting) - Math.min(...waiting)).toBeGreaterThan(1_800_000)
    const jobs = await ask<Jobs>(here.served, 'GET jobs', { query: { text: 'holdfast.operation' } })
    expect(jobs.jobs).toEqual([])
  })

  test('replays no dead letter again that was replayed so before, and the replay that died too', async () => {
    const [id = ''] = await deadLetters(here, 1, 'twice')
    await passed(here)
    const wish = { action: 'replay', filter: { queue: 'twice', states: ['dlq'] } }
    expect(await ended(here, await operate(here, wish))).toMatchObject({ done: 1, skipped: 0 })
    await passed(here)
    expect(await ended(here, await operate(here, wish))).toMatchObject({ done: 0, skipped: 1 })
    const again = await protocol.claimOne(here.store, { queues: ['twice'] })
    await protocol.settle(here.store, protocol.dead(again))
    await passed(here)
    expect(await ended(here, await operate(here, wish))).toMatchObject({ done: 1, skipped: 1 })
    const replays = await replaysIn(here)
    expect([replays.get(id), replays.get(again.id)]).toEqual([1, 1])
  })

  test('skips a dead letter that was replayed alone with once, whose explanation names the replay', async () => {
    const { client } = here
    const [id = '', other = ''] = await deadLetters(here, 2, 'alone')
    const once = () => client.replay(id, { once: true })
    const [first] = await Promise.all([once(), once()])
    expect(await once()).toMatchObject({ id: first.id, deduplicated: true })
    const asked = { params: { queue: 'alone', id: id.slice(-26) }, body: { requestId: 'alone', once: true } }
    expect(await ask(here.served, 'POST jobs/:lane/:id/replay', asked)).toMatchObject({ id: first.id })
    expect(await client.explain(id)).toMatchObject({
      replayedAs: { id: first.id, state: 'queued' },
      suggestedAction: expect.stringContaining(first.id),
    })
    expect(await client.explain(other)).not.toHaveProperty('replayedAs')
    await passed(here)
    const wish = { action: 'replay', filter: { queue: 'alone', states: ['dlq'] } }
    expect(await ended(here, await operate(here, wish))).toMatchObject({ done: 1, skipped: 1 })
    await Promise.all([client.replay(other), client.replay(other)])
    const replays = await replaysIn(here)
    expect([replays.get(id), replays.get(other)]).toEqual([1, 3])
    expect(await failureOf(client.replay(id, { once: true, queue: 'x' }))).toMatchObject({ code: 'INVALID_ARGUMENT' })
  })

  test('cancels, makes ready and removes by filter or by id', async () => {
    const wait = (type: string) => here.client.enqueue(type, null, { queue: 'later', delay: '1h' })
    const jobs = await Promise.all([wait('a'), wait('a'), wait('b')])
    const states = async () => await Promise.all(jobs.map(async ({ id }) => (await here.client.get(id))?.state))
    const filter = { queue: 'later', type: 'a' }
    await ended(here, await operate(here, { action: 'retry', ids: [jobs[0]?.id] }))
    expect(await states()).toEqual(['queued', 'scheduled', 'scheduled'])
    expect(await ended(here, await operate(here, { action: 'cancel', filter, expect: 2 }))).toMatchObject({ done: 2 })
    expect(await states()).toEqual(['cancelled', 'cancelled', 'scheduled'])
    await passed(here)
    await ended(here, await operate(here, { action: 'remove', filter }))
    expect(await states()).toEqual([undefined, undefined, 'scheduled'])
  })

  test('refuses what was not seen so, and whoever may not', async () => {
    await deadLetters(here, 20, 'off')
    await passed(here)
    const wish = { action: 'replay', filter: { queue: 'off' } }
    expect(await failureOf(operate(here, { ...wish, expect: 10 }))).toMatchObject({ code: 'INVALID_STATE', total: 20 })
    expect(await failureOf(operate(here, wish, { access: { can: new Set() } }))).toMatchObject({ code: 'FORBIDDEN' })
    expect(await failureOf(operate(here, { ...wish, action: 'drop' }))).toMatchObject({ field: 'action' })
    const elsewhere = await ended(here, await operate(here, wish, { access: { queues: ['mail'] } }))
    expect(elsewhere).toMatchObject({ done: 0, total: 0 })
    const hidden = ask(here.served, 'GET operations/:id', { params: { id: elsewhere.id }, access: { queues: ['off'] } })
    expect(await failureOf(hidden)).toMatchObject({ code: 'JOB_NOT_FOUND' })
  })
})

const REPLAYS = Number(process.env.HOLDFAST_REPLAYS ?? 2_000)

test(
  'the replay of a cause whose process is killed half way is finished by another, and each has exactly one',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-operation-'))
    const url = `sqlite:${join(folder, 'jobs.db')}`
    const given = { clock: systemClock, random: systemRandom, warn: () => {}, openDeadlineMs: 10_000 }
    const here = boardOn(await openBackend(url, { ...given, namespace: 'test' }))
    // The oldest job, so that the operation comes to it after it has died.
    await protocol.put(here.store, { queue: 'late' })
    const ids = await deadLetters(here, REPLAYS)
    const child = new Child('operator.mjs', [url, 'test', String(REPLAYS / 2 + 100)])
    const browser = await launchChromium()
    onTestFinished(async () => {
      await Promise.all([browser.close(), child.kill(), here.client.close()])
      rmSync(folder, { recursive: true })
    })
    const page = await browser.newPage()
    await page.goto(`http://127.0.0.1:${(await child.line('port')).split(' ')[1]}/dead`)
    await page.getByRole('button', { name: 'Replay' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Replay' }).click()
    await page.waitForURL(/operations/)
    await child.exited
    await protocol.settle(here.store, protocol.dead(await protocol.claimOne(here.store, { queues: ['late'] })))
    const before = (await replaysIn(here)).size
    expect(before).toBeGreaterThan(REPLAYS / 2)
    expect(before).toBeLessThan(REPLAYS)

    // Any screen of another process will do.
    const [operation, base] = [new URL(page.url()).pathname, await serve(here.client.dashboard())]
    await page.goto(`${base}/workers`)
    await here.client.result(operation.replace('/operations/', ''))
    await page.goto(`${base}${operation}`)
    await page.getByRole('heading', { name: `${REPLAYS.toLocaleString('en')} jobs replayed` }).waitFor()
    expect(await page.locator('.tally dd').allInnerTexts()).toEqual([REPLAYS.toLocaleString('en'), '0', '0'])
    const replays = await replaysIn(here)
    expect([...new Set(ids.map((each) => replays.get(each)))]).toEqual([1])
    expect(replays.size).toBe(REPLAYS)
  },
  60_000 + 5 * REPLAYS,
)
