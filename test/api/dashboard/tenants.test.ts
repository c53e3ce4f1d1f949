/** Checks the filter `concurrencyKey` of the dashboard's routes, and their refusal of an ambiguous `key`. */
import { connect } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

async function stage() {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close())
  const own = await hf.enqueue('sync', null, { concurrencyKey: '42' })
  await hf.enqueue('sync', null, { concurrencyKey: '7', idempotencyKey: '42' })
  const dashboard = hf.dashboard({ authorize: () => 'act' })
  const read = async (path: string) => (await dashboard(new Request(`http://localhost/api/${path}`))).json()
  return { hf, own, read }
}

it('lists exactly one tenant', async () => {
  const { own, read } = await stage()
  expect(await read('jobs?concurrencyKey=42')).toMatchObject({
    filter: { concurrencyKey: '42' },
    jobs: [{ id: own.id }],
  })
})

it('fails an operation with an ambiguous key whose request had no time to count the jobs', async () => {
  const { hf, read } = await stage()
  const now = Date.now()
  const task = { action: 'cancel', filter: { key: '42' }, asOf: now, askedAt: now, expect: null, total: null }
  const { id } = await hf.enqueue('holdfast.operation.keyed', task, { queue: 'holdfast.operations' })
  const operation = await eventually(async () => {
    const status = await read(`operations/${encodeURIComponent(id)}`)
    return status.state === 'failed' && status
  }, 'the operation has failed')
  expect(operation.message).toContain('use the filter concurrencyKey')
  expect(await hf.count({ state: 'cancelled' })).toBe(0)
})
