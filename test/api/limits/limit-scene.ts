/** A client in virtual time with a limited job type, `sync`, and an unrelated one, `mail`. */
import { defineJob, defineLimit, handle, type JobContext, retry, type WorkerOptions } from 'holdfast'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

export const all = defineLimit('all', [{ limit: 10_000, per: '1d' }])
export const tenantLimit = (limit: number, per: string) => defineLimit('tenant', [{ limit, per }])
export const sync = defineJob<string>('sync', { retry: retry.none() })
export const mail = defineJob<number>('mail')

export type Sync = (key: string, ctx: JobContext) => unknown

export function limitScene() {
  const { world, process, store, client: hf } = virtualClient(() => ({}))
  const wait = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const pass = (ms: number) => world.run(world.time + ms)
  /** Stands for a request to a provider. */
  const io = (ms = 2) => new Promise<void>((resolve) => process.set(resolve, ms))
  const mailer = handle(mail, (ms) => io(ms))
  async function completesSoon(enqueued: Promise<{ id: string }>): Promise<boolean> {
    const { id } = await wait(enqueued)
    await pass(1_500)
    return (await wait(hf.get(id)))?.state === 'completed'
  }
  return {
    ...{ hf, store, wait, pass, io, mailer, completesSoon },
    start: (run: Sync, options: Partial<WorkerOptions> = {}) =>
      wait(hf.worker({ handlers: [handle(sync, run), mailer], concurrency: 10, ...options })),
    enqueue: (length: number, keyOf = (_: number) => 'acme') =>
      wait(hf.enqueueMany(Array.from({ length }, (_, n) => ({ job: sync, input: keyOf(n) })))),
    counts: async () => (await wait(hf.stats())).counts,
    usedOfAll: async () => (await wait(hf.limitUsage(all)))?.windows[0]?.used,
    sendsMail: () => completesSoon(hf.enqueue(mail, 1)),
  }
}
