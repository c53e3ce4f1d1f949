/** Refunds in a `catch` if its input is true, and logs each effect. */
import { PermanentError } from 'holdfast'

export default async function order(isBroken, ctx) {
  const step = (name) => ctx.step(name, () => ctx.log.info(name))
  await step('charge')
  try {
    if (isBroken) throw new PermanentError('unknown country')
    await step('ship')
  } catch (error) {
    ctx.log.info('catch')
    await step('refund')
    throw error
  }
}
