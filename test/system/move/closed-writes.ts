/** The calls that hand work to a store. A closed store must reject each, whichever release sends it. */
import type { Holdfast } from 'holdfast'

export const TOPICS = { topics: { ordered: { partitions: 2 } } }

/** Stores the data that the calls need, and returns them in an order that succeeds. The client needs `TOPICS`. */
export async function prepareWrites(hf: Holdfast): Promise<readonly (() => Promise<unknown>)[]> {
  const debounce = { key: 'draft', wait: '1h' } as const
  await hf.setPolicy('limited', { enqueueRate: { limit: 100, per: '1s' } })
  const { id } = await hf.enqueue('task', 1, { delay: '1h' })
  const inTopic = await hf.enqueue('task', 1, { topic: 'ordered', key: 'a' })
  const finished = await hf.enqueue('task', 1, { idempotencyKey: 'finished' })
  await hf.cancel(finished.id)
  const repeated = [
    () => hf.enqueue('task', 1),
    () => hf.enqueue('task', 1, { idempotencyKey: 'finished' }),
    () => hf.enqueue('task', 1, { idempotencyKey: 'queued' }),
    () => hf.enqueue('task', 1, { idempotencyKey: 'queued', queue: 'limited' }),
    () => hf.enqueue('task', 1, { unique: 'held' }),
    () => hf.enqueue('task', 1, { debounce }),
    () => hf.enqueue('task', 1, { sequence: 'account' }),
    () => hf.enqueue('task', 1, { after: [id] }),
    () => hf.enqueue('task', 1, { topic: 'ordered', key: 'a' }),
    () => hf.signal(id, 'go', null),
    () => hf.signal(inTopic.id, 'go', null),
    () => hf.stream('orders').publish('created', 1),
  ]
  for (const write of repeated) await write()
  for (const name of ['report', 'obsolete']) await hf.schedule(name, 'task', 1, { every: '1h' })
  return [
    ...repeated,
    () => hf.enqueue('task', 1, { queue: 'new' }),
    () => hf.unschedule('obsolete'),
    () => hf.update(id, { priority: 1 }),
    () => hf.retryNow(id),
    () => hf.cancel(id),
    () => hf.replay(finished.id),
    () => hf.remove(finished.id),
    () => hf.schedule('report', 'task', 2, { every: '2h' }),
    () => hf.schedule('new', 'task', 1, { every: '1h' }),
    () => hf.stream('new').publish('created', 1),
  ]
}
