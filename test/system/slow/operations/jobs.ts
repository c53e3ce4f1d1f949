/**
 * The application that the operations tests back up. The same handlers run on the source store and on each restored
 * copy, but some jobs cannot finish on the source. Every backup therefore has a job in each unfinished state.
 */
import { once } from 'node:events'
import { defineJob, type Holdfast, handle, type JobContext, retry, type Worker } from 'holdfast'

/** A job that was running at the snapshot loses that attempt. */
const RETRY = retry.fixed(10, 10)
export const STUCK_KEY = 'stuck'
export const CLIENT_OPTIONS = { namespace: 'shop', topics: { orders: { partitions: 4 } } }

export const plain = defineJob<string, number>('plain', { retry: RETRY })
export const delayed = defineJob<null>('delayed', { retry: RETRY })
export const failsOnce = defineJob<null>('fails-once', { retry: retry.fixed(10, '1d') })
/** Returns the name of the store on which its first step ran. */
export const workflow = defineJob<{ isSlow: boolean }, string>('workflow', { retry: RETRY })
export const ordered = defineJob<{ key: string; position: number }>('ordered', {
  topic: 'orders',
  key: ({ key }) => key,
  retry: RETRY,
})

export interface Observer {
  /** Plain jobs wait for the returned promise. */
  onPlainJob?(): Promise<void> | undefined
  /** Called when a handler has succeeded, before the store knows it. */
  onHandled(id: string): void
}

export function startWorkers(hf: Holdfast, store: 'source' | 'copy', observer: Observer): Promise<Worker[]> {
  const handled = <T>(ctx: JobContext, output: T): T => {
    observer.onHandled(ctx.jobId)
    return output
  }
  const queueHandlers = [
    handle(plain, async (text, ctx) => {
      await observer.onPlainJob?.()
      return handled(ctx, text.length)
    }),
    handle(delayed, (_, ctx) => handled(ctx, undefined)),
    handle(failsOnce, (_, ctx) => {
      if (ctx.attempt === 1) throw new Error('The first attempt fails.')
      handled(ctx, undefined)
    }),
    handle(workflow, async ({ isSlow }, ctx) => {
      const origin = await ctx.step('origin', () => store)
      await ctx.invoke('sub-job', delayed, null, { delay: isSlow ? '1d' : 0 })
      if (isSlow) await ctx.waitFor('approved', { timeout: '1d' })
      return handled(ctx, origin)
    }),
  ]
  const topicHandler = handle(ordered, async ({ key }, ctx) => {
    if (key === STUCK_KEY && store === 'source') {
      if (!ctx.signal.aborted) await once(ctx.signal, 'abort')
      throw ctx.signal.reason
    }
    handled(ctx, undefined)
  })
  const options = { lease: '10s', reap: '1s' } as const
  return Promise.all([
    hf.worker({ ...options, handlers: queueHandlers, concurrency: 50 }),
    hf.worker({ ...options, handlers: [topicHandler] }),
  ])
}
