/** The step retries and redrives of `redrive-scene.mjs` read the same, and the workflows continue. */
import * as holdfast from 'holdfast'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { CLIENT_OPTIONS, readRedrives, redriveHandlers } from '../../../released/redrive-app.mjs'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'

type Queue = 'backoff' | 'redriven' | 'fallback' | 'undone'

interface Saved {
  readonly ids: Record<Queue | 'redrive', string>
  /** The idempotency key of the last step that the release ran in each queue. */
  readonly lastKeys: Record<Queue, string>
  readonly read: object
}

export const describeRedrives = sceneSuite<Saved>('redrives', (fixture, { ids, lastKeys, read }) => {
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    const { url } = await fixture.move(CLIENT_OPTIONS.namespace)
    hf = await holdfast.connect(url, { ...CLIENT_OPTIONS, logger: silent })
  })
  afterAll(() => hf?.close())

  /** Runs the jobs of a queue, and returns the tries of their steps. */
  async function work(queue: Queue): Promise<object[]> {
    const calls: object[] = []
    await hf.runUntilEmpty({ handlers: redriveHandlers(holdfast, calls, { isDown: false }), queues: [queue] })
    return calls
  }

  test('workflows read the same as in that release', async () => {
    expect(read).toMatchObject({ backoff: { steps: [{ name: 'reserve' }, { name: 'charge', retry: { tries: 1 } }] } })
    expect(await readRedrives(hf, ids)).toMatchObject(read)
  })

  test('a step in its backoff continues with its next try and the same key', async () => {
    expect(await work('backoff')).toEqual([])
    expect(await hf.retryNowMany({ queue: 'backoff' })).toMatchObject({ done: 1 })
    expect(await work('backoff')).toEqual([{ name: 'charge', key: lastKeys.backoff, attempt: 2 }])
    expect(await hf.result(ids.backoff)).toEqual(['reserve', 'charge'])
  })

  test('a redrive of that release is not repeated, and runs only the failed step with the same key', async () => {
    expect(await hf.redrive(ids.redriven)).toMatchObject({ done: 0, skipped: 1 })
    expect(await work('redriven')).toEqual([{ name: 'charge', key: lastKeys.redriven, attempt: 1 }])
    expect(await hf.result(ids.redrive)).toEqual(['reserve', 'charge'])
  })

  test('a redrive does not rerun a step whose fallback has run', async () => {
    expect(await hf.redrive(ids.fallback)).toMatchObject({ done: 1 })
    expect(await work('fallback')).toEqual([{ name: 'ship', key: lastKeys.fallback, attempt: 1 }])
  })

  test('a redrive refuses a job whose catch block has run a step and rethrown', async () => {
    expect(await hf.redrive(ids.undone)).toMatchObject({ done: 0, failed: 1 })
  })
})
