/** The expected waits of `wait-scene.mjs` read the same, and can be changed. */
import * as holdfast from 'holdfast'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { CLIENT_OPTIONS, readPolicies } from '../../../released/wait-app.mjs'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'

export const describeWaits = sceneSuite<{ readonly read: object }>('waits', (fixture, { read }) => {
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    const { url } = await fixture.move(CLIENT_OPTIONS.namespace)
    hf = await holdfast.connect(url, { ...CLIENT_OPTIONS, logger: silent })
  })
  afterAll(() => hf?.close())

  const waits = async () => Object.values(await readPolicies(hf)).map(({ expectedWaitMs }) => expectedWaitMs)

  test('expected waits read the same as in that release', async () => {
    expect(await readPolicies(hf)).toMatchObject(read)
    expect(await waits()).toEqual([6 * 3_600_000, 60_000, undefined])
  })

  test('a change to one setting keeps the other expected waits', async () => {
    await hf.setPolicy('limited', { maxInFlight: null })
    await hf.setPolicy('cleared', { expectedWait: '1s' })
    expect(await waits()).toEqual([6 * 3_600_000, 60_000, 1_000])
  })
})
