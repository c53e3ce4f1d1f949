// Reports the classes in its input and passes it through every API. Runs inline, in a thread or in a process.
const nameOf = (item) => (Object(item) === item ? item.constructor.name : typeof item)

/**
 * @param {unknown} value
 * @param {import('holdfast').JobContext} ctx
 */
export default async function kinds(value, ctx) {
  await ctx.progress(value)
  const { id } = await ctx.enqueue('kinds-of-nobody', value, { queue: 'elsewhere' })
  return { value, next: id, seen: Object.values(value).map(nameOf).join(' ') }
}
