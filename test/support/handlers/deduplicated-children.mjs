/** Enqueues unique and debounced jobs. The same function runs inline, in a thread and in a process. */
import { defineJob } from '#dist/src/definitions/job-definition.js'

const sync = defineJob('sync', { queue: 'children', unique: (input) => input.id })
const index = defineJob('index', { queue: 'children', debounce: { key: (input) => input.id, wait: '1h' } })

export default async (id, ctx) => {
  const enqueue = (...args) =>
    ctx.enqueue(...args).then(
      ({ deduplicated }) => deduplicated,
      ({ message }) => message,
    )
  return [
    await enqueue(sync, { id, n: 1 }),
    await ctx.step('sync', () => enqueue(sync, { id, n: 2 })),
    await enqueue(sync, { id, n: 3 }, { unique: null }),
    await ctx.step('index', () => enqueue(index, { id, n: 1 })),
    await enqueue('index', { id, n: 2 }, { queue: 'children', debounce: { key: id, wait: '1h' } }),
    await enqueue(index, null),
    await enqueue(index, { id }, { delay: 1 }),
  ]
}
