// Uses every step feature. The first attempt fails after the first step.
const codeOf = (work) =>
  work.then(
    () => 'none',
    (error) => error.details?.reason ?? error.code ?? error.name,
  )

export default async (_, ctx) => {
  const first = await ctx.step('first', ({ key, attempt }) => ({ key, attempt, at: new Date(), random: Math.random() }))
  if ((await ctx.step('run', () => ctx.leaseEpoch)) === ctx.leaseEpoch) throw new Error(String(first.random))
  const own = new TypeError('mine')
  const thrown = await ctx.step('throws', () => Promise.reject(own)).catch((error) => error === own)
  const tries = []
  const retry = { kind: 'fixed', attempts: 3, baseMs: 1, capMs: 1, jitter: 0 }
  const fails = ({ attempt }) => {
    tries.push(attempt)
    throw new Error('never')
  }
  const failed = await ctx.step('fails', fails, { retry }).catch(({ code, cause }) => [code, cause.message])
  const enqueues = async ({ attempt }) => {
    const { deduplicated } = await ctx.enqueue('other', 1, { queue: 'children' })
    if (attempt === 1) throw new Error('once more')
    return deduplicated
  }
  const isOne = await ctx.step('enqueues', enqueues, { retry })
  const nested = await ctx.step('outer', () => codeOf(ctx.step('inner', () => 1)))
  let isNotified = false
  const waits = ({ signal }) =>
    new Promise((resolve) => {
      signal.addEventListener('abort', () => {
        isNotified = signal.reason.code === 'TIMEOUT'
        resolve()
      })
    })
  const late = await codeOf(ctx.step('late', waits, { timeout: 20 }))
  const taken = await codeOf(ctx.step('first', () => 1))
  const before = { isOne, thrown, tries, failed, nested, late, isNotified, taken }
  const seen = await ctx.step('seen', () => before)
  await ctx.sleep('nap', '1h')
  return { first, seen, answer: await ctx.waitFor('answer', { timeout: '1d' }) }
}
