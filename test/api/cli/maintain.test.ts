/** `holdfast maintain --queue` applies counts to queues that have no worker. */
import { join } from 'node:path'
import { connect } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'

const folder = temporaryFolder()

test('applies a valid count, and only to the named queues', async () => {
  const url = `sqlite:${join(folder, 'jobs.db')}`
  const hf = await connect(url)
  onTestFinished(() => hf.close())
  const queues = ['a', 'b', 'c', 'other']
  for (const queue of [...queues, ...queues]) await hf.cancel((await hf.enqueue('retired', 1, { queue })).id)
  const maintain = (...flags: string[]) => runInProcess(['maintain', ...flags], { HOLDFAST_URL: url })

  expect(await maintain('--max-cancelled', '0')).toMatchObject({ code: 2, stderr: expect.stringContaining('--queue') })
  for (const count of ['', '7d', '0.5'])
    expect(await maintain('--queue', 'a', '--max-cancelled', count), count).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('--max-cancelled'),
    })
  expect((await maintain('--queue', 'othr')).stderr).toContain('did you mean other?')
  expect(await maintain('--queue', 'a,b', '--queue', 'c', '--max-cancelled', '1')).toMatchObject({ code: 0 })
  expect(await Promise.all(queues.map((queue) => hf.count({ queue })))).toEqual([1, 1, 1, 2])
})
