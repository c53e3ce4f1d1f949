// Enqueues outside steps, before and between two waits. It reuses one input object, and does not await each call.
export default async (_, ctx) => {
  const input = {}
  const mail = (text) => ctx.enqueue('mail', Object.assign(input, { text }), { queue: 'mail' })
  await Promise.all([mail('welcome'), mail('terms')])
  for (const name of ['first', 'second']) {
    await mail('reminder')
    await ctx.waitFor(name, { timeout: '1d' })
  }
  void mail('goodbye')
}
