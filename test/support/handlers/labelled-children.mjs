/** Enqueues and invokes jobs whose labels come from their definition. */
import { defineJob } from 'holdfast'

const convert = defineJob('convert', { queue: 'media', label: (file) => `File ${file}` })

export default async function (_input, ctx) {
  await ctx.enqueue(convert, 'enqueued')
  await ctx.invokeMany('all', convert, ['first', 'second'])
}
