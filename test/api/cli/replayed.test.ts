/** The command line and the dashboard's API tell open dead letters from replayed ones. */
import { join } from 'node:path'
import { connect, defineJob, handle, PermanentError } from 'holdfast'
import { afterAll, expect, it } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

const url = `sqlite:${join(temporaryFolder(), 'replayed.db')}`
const hf = await connect(url, { logger: silent })
afterAll(() => hf.close())

const task = defineJob<number>('task')
const ids = (await hf.enqueueMany([0, 1, 2, 3].map((input) => ({ job: task, input })))).map(({ id }) => id)
await hf.runUntilEmpty({ handlers: [handle(task, () => Promise.reject(new PermanentError('down')))] })
for (const id of ids.slice(2)) await hf.replay(id)

async function listed(...flags: string[]): Promise<number[]> {
  const positions: number[] = []
  for (let more: string[] | undefined = []; more !== undefined; ) {
    const text: string = (await runInProcess(['dlq', ...flags, ...more], { HOLDFAST_URL: url })).stdout
    positions.push(...(text.match(/default\/\w+/g) ?? []).map((id) => ids.indexOf(id)))
    more = /--cursor \S+/.exec(text)?.[0].split(' ')
  }
  return positions
}

it.each(['1', '2', '3', '9'])('dlq lists the open ones first, in pages of %s', async (limit) => {
  expect(await listed('--limit', limit)).toEqual([1, 0, 3, 2])
})

it('dlq selects either kind, and keeps the enqueue order in JSON', async () => {
  expect(await listed('--open')).toEqual([1, 0])
  expect(await listed('--replayed')).toEqual([3, 2])
  expect(await listed('--json')).toEqual([3, 2, 1, 0])
})

it('the dashboard counts and filters them', async () => {
  const dashboard = hf.dashboard({ authorize: () => 'act' })
  const get = async (path: string) => (await dashboard(new Request(`http://127.0.0.1/api/${path}`))).json()
  const count = { count: 4, replayed: 2 }
  const hasCauses = async () => ((await get('overview')) as { causes: unknown[] }).causes.length > 0
  await eventually(hasCauses, 'the scan has found the error')
  expect(await get('overview')).toMatchObject({ counts: { dlq: count }, causes: [count] })
  expect(await get('jobs?replayed=false')).toMatchObject({ jobs: [{ id: ids[1] }, { id: ids[0] }] })
})

it('shows a cancelled dead letter as cancelled, and cancels dead letters only if --all names the state', async () => {
  const run = async (...words: string[]) => (await runInProcess(words, { HOLDFAST_URL: url })).stdout
  const dashboard = hf.dashboard({ authorize: () => 'act' })
  expect(await run('cancel', ids[0])).toBe('cancelled\n')
  expect((await run('dlq')).match(/dlq \(\w+\)/g)).toEqual(['dlq (replayed)', 'dlq (replayed)', 'dlq (cancelled)'])
  expect(await run('explain', ids[0])).toContain('was cancelled')
  const page = await dashboard(new Request('http://127.0.0.1/api/jobs?replayed=true'))
  expect(await page.json()).toMatchObject({ jobs: [{}, {}, { id: ids[0], cancelled: true }] })
  await run('cancel', '--all')
  expect(await listed('--open')).toEqual([1])
  expect(await run('cancel', '--all', '--state', 'dlq')).toBe('1 cancelled\n')
  expect(await listed('--open')).toEqual([])
})
