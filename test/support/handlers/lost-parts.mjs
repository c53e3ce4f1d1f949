// Reads an output with lost parts, as a caller and as a child. Runs inline, in a thread or in a process.

/** Returns the value, or the code and path of the error. */
export function attempt(read) {
  try {
    return read()
  } catch ({ code, details }) {
    return `${code} ${details?.path}`
  }
}

export const readPrices = (output) => [output.total, output.prices.length, attempt(() => output.prices[1])]

/**
 * @param {'make' | 'invoke' | 'invokeMany' | 'parent' | 'forward' | 'step'} role
 * @param {import('holdfast').JobContext} ctx
 */
export default async function lostParts(role, ctx) {
  if (role === 'make') return { total: 5, prices: [2, 3].map(async (price) => price), pattern: /a/ }
  if (role === 'parent') return readPrices((await ctx.parents())[0].output)
  if (role === 'invokeMany') return readPrices((await ctx.invokeMany('make', 'prices', ['make']))[0])
  const output = await ctx.invoke('make', 'prices', 'make')
  if (role === 'step') {
    const { whole, prices } = await ctx.step('keep', () => ({ whole: output, ...output }))
    return [...readPrices(whole), attempt(() => prices[0])]
  }
  return role === 'invoke' ? readPrices(output) : { ...output, total: 6 }
}
