/** Returns the value of the signal that its input names. */
export default (signal, ctx) => ctx.waitFor('wait', { signal, timeout: '1h' })
