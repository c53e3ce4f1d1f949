/** Adds jobs to one sequence without awaiting each call. The schema takes longest for the first input. */
import { setImmediate } from 'node:timers/promises'
import { defineJob } from 'holdfast'

const validate = (value) => (value === 'a1' ? setImmediate({ value }) : { value })
const input = { '~standard': { version: 1, vendor: 'test', validate } }
const entry = defineJob('entry', { input, sequence: (name) => name[0] })

export default async function (method, ctx) {
  const add = (name) => (method === 'invoke' ? ctx.invoke(name, entry, name) : ctx.enqueue(entry, name))
  await Promise.all(['a1', 'a2', 'a3'].map(add))
}
