/** Checks that each way of deleting a job also deletes its step and signal rows. */
import { connect, defineJob, handle } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import type { Keep } from '#dist/src/definitions/retention.js'
import { eventually } from '../event.ts'
import { silent } from '../silent.ts'

const task = defineJob<boolean>('task')
const WAYS: readonly (readonly [string, Keep])[] = [
  ['not retained', 0],
  ['pruned by age', 1],
  ['pruned by count', { count: 1 }],
  ['removed', 'forever'],
]

/** `countRows` returns the total number of step and signal rows. */
export function stepRemovalTests(url: () => string, countRows: () => Promise<number>): void {
  it.each(WAYS)('leaves no step or signal rows after a job is %s', async (way, completed) => {
    const hf = await connect(url(), { logger: silent, retention: { completed }, namespace: way.replaceAll(' ', '-') })
    onTestFinished(() => hf.close())
    const before = await countRows()
    const { id } = await hf.enqueue(task, true)
    await hf.signal(id, 'unread')
    await hf.enqueue(task, false)
    let during = 0
    const handler = handle(task, async (hasSteps, { step }) => {
      if (hasSteps) during = await step('a', () => 1).then(countRows)
    })
    await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
    if (way === 'removed') await hf.remove(id)
    await eventually(async () => (await hf.maintain().then(() => hf.get(id))) === null, 'the job to go')
    expect([during, await countRows()]).toEqual([before + 2, before])
  })
}
