// An entity that counts its messages and asks other keys. Its handlers run inline, in a thread and in a process.
import { defineEntity, handleEntity, PermanentError } from 'holdfast'
import { z } from 'zod'

export class Count {
  constructor(value) {
    this.value = value
  }
}

export const relays = defineEntity('relays', {
  initial: () => 0,
  classes: [Count],
  messages: { add: z.instanceof(Count), silent: null, fail: null, relay: null, delegate: null, meet: null, use: null },
})

const describeError = (error) => [error.code, error.details.field ?? error.cause?.message]

export default handleEntity(relays, {
  add({ value }, ctx) {
    ctx.state += value
    return new Count(ctx.state)
  },
  silent() {},
  fail() {
    throw new PermanentError('declined')
  },
  relay: ([next, ...rest], ctx) => (next === undefined ? ctx.key : ctx.ask('next', relays, next, 'relay', rest)),
  delegate: (_, ctx) => ctx.invoke('job', 'asker', ctx.key),
  async meet(other, ctx) {
    await ctx.waitFor('go', { timeout: '1d' })
    const outcome = await ctx.ask('other', relays, other, 'add', new Count(1)).then(
      () => 'replied',
      ({ code }) => code,
    )
    // The next run must see the same outcome.
    await ctx.sleep('rest', '1h')
    return outcome
  },
  async use(_, ctx) {
    const counts = await Promise.all([1, 2, 3].map((n) => ctx.ask(`add ${n}`, relays, 7, 'add', new Count(n))))
    const failing = [
      [relays, 7, 'fail'],
      [relays, ctx.key, 'silent'],
      [relays, '', 'silent'],
      [relays, 7, '$delete'],
      ['relays', 7, 'silent'],
    ]
    return {
      counts: counts.map((count) => count instanceof Count && count.value),
      silent: typeof (await ctx.ask('silent', relays, 7, 'silent', null)),
      invalid: await ctx.ask('invalid', relays, 7, 'add', 1).catch(({ code }) => code),
      errors: await Promise.all(failing.map((args, n) => ctx.ask(`fails ${n}`, ...args, null).catch(describeError))),
    }
  },
})
