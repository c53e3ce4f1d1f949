// A handler module with its own middleware. The input selects what the handler does.
import { AsyncLocalStorage } from 'node:async_hooks'
import { PermanentError, retry, Snooze } from 'holdfast'

const tenants = new AsyncLocalStorage()
let suspensions = 0
let enqueues = 0

export const middleware = [
  {
    enqueue(job) {
      job.metadata.moduleCount = ++enqueues
    },
    async run(job, next) {
      if (job.input === 'reject') throw new PermanentError('rejected by the module')
      await tenants.run(job.batch?.length ?? job.metadata?.tenant, next)
      if (job.isSuspended) suspensions += 1
    },
  },
]

export default async function run(input, ctx) {
  if (Array.isArray(input)) return input[0].complete(tenants.getStore())
  if (input === 'throw') throw Object.assign(new RangeError('out of range'), { code: 'RANGE' })
  if (input === 'snooze') throw new Snooze('1h')
  if (input === 'sleep') await ctx.sleep('nap', '1h')
  if (input === 'exit') process.exit(3)
  if (input === 'enqueue') {
    await ctx.step('enqueue', () => enqueueAndFailOnce(ctx), { retry: RETRY })
    await ctx.invoke('invoke', 'child', 'sub-job', { queue: 'children' })
  }
  return { tenant: tenants.getStore(), suspensions }
}

const RETRY = retry.immediate(2)

async function enqueueAndFailOnce(ctx) {
  const { deduplicated } = await ctx.enqueue('child', 'step', { queue: 'children' })
  if (!deduplicated) throw new Error('the first try fails')
}
