/** The stream commands: their text output, their JSON and the input that they reject. */
import { join } from 'node:path'
import { connect } from 'holdfast'
import { expect, it } from 'vitest'
import { runInProcess, startCli, temporaryFolder } from '../../support/cli.ts'
import { requirePosix } from '../../support/platform.ts'
import { silent } from '../../support/silent.ts'

const url = 'memory:streams-of-commands'
const run = (...args: string[]) => runInProcess([...args, '--url', url])

async function json(...args: string[]): Promise<unknown> {
  const { code, stdout, stderr } = await run(...args, '--json')
  expect([code, stderr]).toEqual([0, ''])
  return JSON.parse(stdout)
}

it('streams and stream show events and groups, reset a group and prune old events', async () => {
  expect((await run('streams')).stdout).toMatch(/^No streams\./)
  const hf = await connect(url, { logger: silent })
  const orders = hf.stream('orders', { keep: '30d' })
  await orders.publishMany([1, 2, 3, 4, 5].map((id) => ({ type: 'created', value: { id }, key: `c-${id}` })))
  await orders.ack('billing', (await orders.readNext('billing')).slice(0, 2))
  expect((await run('streams')).stdout).toMatch(/^orders +1 +5 +30 d +billing +3 +0$/m)
  expect((await run('stream', 'read', 'orders', '--after', '3', '--limit', '1')).stdout).toMatch(
    /^\S+Z 0\/4 created c-4 \{"id":4\}\n$/,
  )
  expect(await json('stream', 'read', 'orders', '--after', '4')).toMatchObject({ events: [{ offset: 5, key: 'c-5' }] })
  expect((await run('stream', 'lag', 'orders')).stdout).toMatch(/^billing +0 +2 +3 +0 +-$/m)
  expect(await json('stream', 'reset', 'orders', 'billing', '--to', '4')).toMatchObject({ group: 'billing', lag: 1 })
  expect((await run('stream', 'reset', 'orders', 'billing', '--to', 'start')).stdout).toMatch(
    /^the lag of billing on orders is now 5 events/,
  )
  expect(await json('stream', 'prune', 'orders', '--through', '3')).toMatchObject({ removed: 0, missed: [] })
  expect((await run('stream', 'prune', 'orders', '--through', '3', '--force')).stdout).toBe(
    'removed 3 events from orders\nbilling had not acknowledged 3 of them\n',
  )
  for (const [args, problem] of [
    [['stream', 'raed', 'orders'], /did you mean 'read'/],
    [['stream', 'read', 'order'], /there is no stream order; did you mean orders\?/],
    [['stream', 'read'], /missing argument/],
    [['stream', 'read', 'orders', '--force'], /stream read does not accept --force/],
    [['stream', 'read', 'orders', '--partition', '1'], /orders has no partition 1/],
    [['stream', 'reset', 'orders', 'biling', '--to', 'end'], /orders has no group biling; did you mean billing\?/],
    [['stream', 'reset', 'orders', 'billing', '--to', 'now'], /expected start, end or an offset/],
    [['stream', 'delete', 'orders', 'billing'], /stream delete takes one stream name/],
    [['tail', '$jobs'], /feed: true/],
    [['tail', 'order'], /did you mean orders\?/],
  ] as const)
    expect(await run(...args)).toMatchObject({ code: 2, stderr: expect.stringMatching(problem) })
  expect((await hf.streams()).map(({ stream }) => stream)).toEqual(['orders'])
  expect(await json('stream', 'delete', 'orders')).toEqual({ stream: 'orders', deleted: true })
  expect(await hf.streams()).toEqual([])
  await hf.close()
})

it('tail prints the last events and follows new ones until it receives a signal', async () => {
  requirePosix('signals')
  const file = `sqlite:${join(temporaryFolder(), 'jobs.db')}`
  const hf = await connect(file, { logger: silent })
  const orders = hf.stream('orders')
  await orders.publishMany([1, 2, 3].map((id) => ({ type: 'created', value: { id } })))
  const tail = startCli(['tail', 'orders', '--last', '1', '--json', '--url', file])
  await tail.said('"offset":3')
  await orders.publish('created', { id: 4 })
  await tail.said('"offset":4')
  tail.child.kill('SIGINT')
  const { code, stdout, stderr } = await tail.ended
  expect([code, stderr]).toEqual([0, ''])
  const lines = stdout.trimEnd().split('\n')
  expect(lines.map((line) => (JSON.parse(line) as { offset: number }).offset)).toEqual([3, 4])
  await hf.close()
})
