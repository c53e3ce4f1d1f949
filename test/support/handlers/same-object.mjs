// Enqueues one object three times, mutating it in between. Runs inline or in a thread.
import { defineJob } from 'holdfast'

/** Reads the value only after the caller has continued. */
const slow = {
  '~standard': {
    version: 1,
    vendor: 'test',
    validate: async (value) => {
      await new Promise(setImmediate)
      return value.n > 3 ? { issues: [{ message: 'too much' }] } : { value }
    },
  },
}
const next = defineJob('next', { input: slow, queue: 'elsewhere' })

/** Like a value from a date library. */
class Moment {
  toJSON() {
    return '2100-01-31T09:00:00+01:00'
  }
}

/**
 * @param {unknown} _input
 * @param {import('holdfast').JobContext} ctx
 */
export default async (_input, ctx) => {
  const input = { n: 0 }
  const options = { priority: 0, runAt: new Moment() }
  const calls = [1, 2, 3].map((n) => {
    input.n = n
    options.priority = n
    return ctx.enqueue(next, input, options)
  })
  input.n = 4
  return (await Promise.all(calls)).map(({ id }) => id)
}
