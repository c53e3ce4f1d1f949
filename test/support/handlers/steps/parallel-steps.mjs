// Runs parallel steps in an order forced by promises. The input selects the scenario.
import { PermanentError } from 'holdfast'

const gate = () => {
  let open
  const passed = new Promise((resolve) => {
    open = resolve
  })
  return { passed, open }
}
const turns = async (count) => {
  for (let turn = 0; turn < count; turn += 1) await new Promise(setImmediate)
}

const scenes = {
  // One step fails permanently while the other ignores the job's timeout.
  declined(ctx) {
    const charge = () => Promise.reject(new PermanentError('card declined'))
    return Promise.all([ctx.step('hangs', () => new Promise(() => undefined)), ctx.step('charge', charge)])
  },

  // The longer branch is stored first. In later attempts it reaches its second step long after the other branch.
  async race(ctx) {
    const long = ctx.step('a', () => 'a').then(() => ctx.step('b', () => 'b'))
    const short = ctx.step('c', () => long.then(() => 'c'))
    const winner = await Promise.race([short, long])
    await short
    if (winner === 'b' && ctx.attempt < 6) throw new Error('once more')
    return winner
  },

  async beside(ctx) {
    const fails = ctx.step('fails', () => (ctx.attempt === 1 ? Promise.reject(new Error('at once')) : null))
    const slow = async () => {
      await Promise.allSettled([fails])
      await turns(20)
      return ctx.attempt
    }
    return (await Promise.all([fails, ctx.step('slow', slow)]))[1]
  },

  // Each try enqueues another list. The result says which jobs of the last try were duplicates.
  fanOut(ctx) {
    const run = async ({ attempt }) => {
      const items = attempt === 1 ? ['a', 'b'] : ['c', 'a', 'a']
      const jobs = await Promise.all(items.map((item) => ctx.enqueue('child', item, { queue: 'children' })))
      if (attempt === 1) throw new Error('once more')
      return jobs.map(({ deduplicated }) => deduplicated)
    }
    return ctx.step('fan out', run, { retry: { kind: 'fixed', attempts: 2, baseMs: 1, capMs: 1, jitter: 0 } })
  },

  // The first try ends when a later one has begun.
  late(ctx) {
    const again = gate()
    const run = async ({ attempt }) => {
      if (attempt === 1) return again.passed.then(() => 'late')
      again.open()
      await turns(3)
      return 'in time'
    }
    return ctx.step('slow', run, {
      timeout: 100,
      retry: { kind: 'fixed', attempts: 50, baseMs: 1, capMs: 1, jitter: 0 },
    })
  },
}

export default (scene, ctx) => scenes[scene](ctx)
