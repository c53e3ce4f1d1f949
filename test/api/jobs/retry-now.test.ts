/** Tests `retryNow` on a job that changes between the client's read and its request. */
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { virtualClient } from '../../support/virtual-client.ts'

async function retryNowAfter(change: (store: Backend, ids: readonly string[]) => Promise<unknown>): Promise<unknown> {
  const { client } = virtualClient((store) => ({
    call: async (type, request) => {
      if (type === 'job.promote') await change(store, [id])
      return store.call(type, request)
    },
  }))
  const { id }: { id: string } = await client.enqueue('task', 1, { delay: '1h' })
  await client.retryNow(id)
  return (await client.get(id))?.state
}

it('succeeds if the job has just become ready', async () => {
  expect(await retryNowAfter((store, ids) => store.call('job.promote', { ids }))).toBe('queued')
})

it('names the current state if the job has just been cancelled', async () => {
  const retried = retryNowAfter((store, ids) => store.call('job.cancel', { ids, force: false, retentionMs: 60_000 }))
  await expect(retried).rejects.toMatchObject({ code: 'INVALID_STATE', details: { state: 'cancelled' } })
})
