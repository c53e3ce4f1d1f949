/** The jobs of `mark-scene.mjs` read the same, and their marks and receipts still apply. */
import * as holdfast from 'holdfast'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { CLIENT_OPTIONS, markApp, readMarks } from '../../../released/mark-app.mjs'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'

interface Saved {
  readonly ids: Record<'mail' | 'signup' | 'book' | 'reorderedBook' | 'cancelled' | 'redriven', string>
  readonly read: object
}

export const describeMarks = sceneSuite<Saved>('marks', (fixture, { ids, read }) => {
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    const { url } = await fixture.move(CLIENT_OPTIONS.namespace)
    hf = await holdfast.connect(url, { ...CLIENT_OPTIONS, logger: silent })
  })
  afterAll(() => hf?.close())

  /** Runs the jobs of the queues, and returns their effects. */
  async function work(queues: string[], options?: { pages: string[] }): Promise<string[]> {
    const effects: string[] = []
    await hf.runUntilEmpty({ handlers: markApp(holdfast, effects, options).handlers, queues })
    return effects
  }

  test('jobs read the same as in that release', async () => {
    expect(await readMarks(hf, ids)).toMatchObject(read)
    expect((await hf.get(ids.mail))?.metadata).toEqual({})
  })

  test('a workflow does not repeat its enqueue outside steps', async () => {
    await hf.signal(ids.signup, 'confirmed', 'yes')
    expect((await work(['signup', 'mail'])).toSorted()).toEqual(['mail to ada', 'mail to grace'])
    expect(await hf.result(ids.signup)).toBe('yes')
  })

  test('a caller gets the outputs of its sub-jobs, unless their inputs have moved', async () => {
    await work(['page', 'book'])
    expect(await hf.result(ids.book)).toEqual(['A', 'B'])
    await work(['reordered'], { pages: ['b', 'a'] })
    expect(await hf.get(ids.reorderedBook)).toMatchObject({ state: 'dlq', lastFailure: { code: 'BAD_STEP' } })
  })

  test('a cancelled dead letter stays closed, and a redrive continues under its first id', async () => {
    expect(await hf.cancel(ids.cancelled)).toBe('already_terminal')
    expect(await hf.redrive(ids.cancelled)).toMatchObject({ done: 0, skipped: 1 })
    expect(await work(['order'])).toEqual([`ship ${ids.redriven}`])
    expect(await hf.getByIdempotencyKey('order', 'order-1')).toMatchObject({ state: 'completed' })
  })
})
