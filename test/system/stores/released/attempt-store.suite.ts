/** The jobs that `attempt-scene.mjs` left unfinished read the same, and continue without repeating finished work. */
import { once } from 'node:events'
import * as holdfast from 'holdfast'
import * as agents from 'holdfast/ai'
import { callbackHandler } from 'holdfast/callbacks'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { attemptHandlers, CLIENT_OPTIONS, LOG_LINES, readAttempts } from '../../../released/attempt-app.mjs'
import { failureOf } from '../../../support/failure-of.ts'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'
import type { ReleasedStore } from './store.ts'

type Name =
  | 'callback'
  | 'patched'
  | 'unpatched'
  | 'approval'
  | 'interrupted'
  | `${keyof typeof LOG_LINES} log`
  | 'failing'
  | 'timeout 0'
  | 'no timeout'

interface Saved {
  readonly ids: Record<Name, string>
  readonly callbackUrl: string
  readonly read: object
}

interface Chunk {
  readonly type: string
  readonly delta?: string
  readonly approvalId?: string
}

const { defineJob, handle, retry } = holdfast

export const describeAttempts = sceneSuite<Saved>('attempts', (fixture, { ids, callbackUrl, read }) => {
  let effects: string[]
  let store: ReleasedStore
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    store = fixture.source()
    hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
  })
  beforeEach(() => {
    effects = []
  })
  afterAll(() => hf?.close())

  const work = (queue: string) =>
    hf.runUntilEmpty({ handlers: attemptHandlers(holdfast, agents, effects, () => {}), queues: [queue] })
  const resultOf = (id: string) => hf.result(id, { timeout: 0 })

  test('jobs, steps, logs and live output read the same as in that release', async () => {
    expect(await readAttempts(hf, ids)).toMatchObject(read)
  })

  test('maintenance recovers the interrupted jobs', async () => {
    expect(await hf.maintain()).toMatchObject({ reaped: 3 })
  })

  if (fixture.route.length > 0)
    test('the recovered store reads the same after the move', async () => {
      const before = await readAttempts(hf, ids)
      await hf.close()
      store = await fixture.move(CLIENT_OPTIONS.namespace)
      hf = await holdfast.connect(store.url, { ...CLIENT_OPTIONS, logger: silent })
      expect(await readAttempts(hf, ids)).toStrictEqual(before)
    })

  test('an agent repeats only the interrupted model call, and withdraws its partial answer', async () => {
    await work('agents')
    expect(effects).toEqual(['answer lookup'])
    expect(await resultOf(ids.interrupted)).toBe('Result: lookup 7')
    const { entries } = await hf.liveOutput(ids.interrupted, { withdrawals: true })
    const text = entries.map(({ value, withdrawn }) => (withdrawn ? '[withdrawn] ' : ((value as Chunk).delta ?? '')))
    expect(text.join('')).toBe('Result: [withdrawn] Result: lookup 7')
  })

  test('an agent runs its tool once the stored request is approved', async () => {
    const chunks = (await hf.liveOutput(ids.approval)).entries.map(({ value }) => value as Chunk)
    const id = chunks.find(({ type }) => type === 'tool-approval-request')?.approvalId ?? ''
    expect(await agents.answerApproval(hf, ids.approval, { id, approved: true })).toBe('delivered')
    await work('agents')
    expect(effects).toEqual(['refund 7', 'answer refund'])
    expect(await resultOf(ids.approval)).toBe('Result: refund 7')
  })

  test('a callback URL of that release resumes its job', async () => {
    const response = await callbackHandler(hf)(new Request(callbackUrl, { method: 'POST', body: 'video' }))
    expect(response.status).toBe(200)
    await work('renders')
    expect(await resultOf(ids.callback)).toBe('video')
    expect(effects).toEqual([])
  })

  test('`ctx.patched` keeps each job on its path', async () => {
    for (const id of [ids.patched, ids.unpatched]) await hf.signal(id, 'go', null)
    await work('checkouts')
    expect([await resultOf(ids.patched), await resultOf(ids.unpatched)]).toEqual([true, false])
    expect(effects).toEqual([])
  })

  test('the attempt after a crash reads the stored progress, and appends to the log', async () => {
    for (const length of ['short', 'long'] as const) {
      const [id, lines] = [ids[`${length} log`], LOG_LINES[length]]
      expect(await work(`${length}-exports`)).toBe(1)
      expect(await resultOf(id)).toEqual({ lines, run: 1 })
      const linesOf = (attempt: number) =>
        Array.from({ length: lines }, (_, index) => ({ attempt, msg: `run ${attempt}`, fields: { line: index + 1 } }))
      expect(await hf.logs(id)).toMatchObject([...linesOf(1), ...linesOf(2)])
    }
  })

  test('a stored `retry.onCrash` does not retry an error', async () => {
    const fail = handle(defineJob('fail', { retry: retry.immediate(5) }), () => Promise.reject(new Error('failed')))
    await hf.runUntilEmpty({ handlers: [fail], queues: ['failures'] })
    expect(await hf.get(ids.failing)).toMatchObject({ state: 'dlq', attempts: 1 })
  })

  test("the definition's timeout applies to a job without one, but not to a job with `timeout: 0`", async () => {
    const hang = handle(defineJob('hang', { timeout: 50 }), async (_input, { jobId, signal }) => {
      if (jobId === ids['timeout 0']) await failureOf(hf.result(ids['no timeout']))
      else if (!signal.aborted) await once(signal, 'abort')
      signal.throwIfAborted()
    })
    await hf.runUntilEmpty({ handlers: [hang], queues: ['timeouts'], concurrency: 2 })
    expect(await hf.get(ids['no timeout'])).toMatchObject({ state: 'dlq', lastFailure: { code: 'TIMEOUT' } })
    expect(await hf.get(ids['timeout 0'])).toMatchObject({ state: 'completed' })
  })

  test('no job is left unfinished, and the store is consistent', async () => {
    const { jobs } = await hf.list({ limit: 100 })
    expect(new Set(jobs.map(({ state }) => state))).toEqual(new Set(['completed', 'dlq']))
    expect(await store.miscounts([CLIENT_OPTIONS.namespace])).toEqual([])
  })
})
