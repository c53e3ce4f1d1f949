/** Tests that records say what a job waits for, and that lists filter by it. */
import { defineJob, handle, Snooze, type WaitKind } from 'holdfast'
import { expect, it } from 'vitest'
import { callbacks } from '../../../support/callbacks.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const flow = defineJob<WaitKind | 'race'>('flow')
const timeout = '1d'
const handlers = [
  handle(flow, async (kind, ctx) => {
    if (kind === 'approval') await ctx.waitFor('tool', { signal: '~approval/1', timeout })
    if (kind === 'signal') await ctx.waitFor('"paid" ü', { timeout })
    if (kind === 'callback') await (await ctx.callback('a/b', { timeout })).result()
    if (kind === 'sub_job') await ctx.invoke('far', flow, 'sleep', { queue: 'far' })
    if (kind === 'sleep') await ctx.sleep('nap', timeout)
    if (kind === 'race') await Promise.race(['yes', 'no'].map((name) => ctx.waitFor(name, { timeout })))
    throw new Snooze(timeout)
  }),
]

export function waitingForSuite({ harness }: SuiteContext): void {
  it('reports and filters each kind of wait', async () => {
    const hf = await harness().connect({ callbacks })
    const kinds = ['approval', 'signal', 'callback', 'sub_job', 'sleep'] as const
    for (const kind of kinds) await hf.enqueue(flow, kind)
    const { id } = await hf.enqueue(flow, 'start_time', { delay: timeout, sequence: 's' })
    await hf.enqueue(flow, 'turn', { sequence: 's' })
    await hf.enqueue(flow, 'parent', { after: [id] })
    await hf.runUntilEmpty({ handlers })
    const names: Partial<Record<WaitKind, string[]>> = { signal: ['"paid" ü'], callback: ['a/b'] }
    for (const kind of [...kinds, 'start_time', 'turn', 'parent'] as const) {
      const { jobs } = await hf.list({ waitingFor: kind, inputs: true })
      expect(jobs.map(({ input, waitingFor }) => [input, waitingFor])).toEqual([[kind, [{ kind, names: names[kind] }]]])
    }
    expect(await hf.list({ waitingFor: 'signal', state: 'queued' })).toMatchObject({ jobs: [], cursor: null })
    await expect(hf.list({ waitingFor: 'rain' as never })).rejects.toThrow('waitingFor: expected one of approval,')
  })

  it('forgets the signals of a wait that has ended', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(flow, 'race')
    await hf.runUntilEmpty({ handlers })
    expect((await hf.get(id))?.waitingFor).toEqual([{ kind: 'signal', names: ['yes', 'no'] }])
    await hf.signal(id, 'no')
    expect(await hf.get(id)).not.toHaveProperty('waitingFor')
    await hf.runUntilEmpty({ handlers })
    expect((await hf.get(id))?.waitingFor).toEqual([{ kind: 'sleep' }])
  })
}
