/** A shop whose orders are charged, and then fail to ship until the carrier is up again. */
import { defineJob, type Holdfast, type HookInput, handle, type JobContext, PermanentError } from 'holdfast'

export const refund = defineJob<HookInput<string>>('refund')
export const alert = defineJob<HookInput<string>>('alert')
export const KEY = { idempotencyKey: 'k' }

type Settings = { readonly onDead?: typeof refund; readonly onCancelled?: typeof refund }

export function openShop(settings: Settings = { onCancelled: refund }) {
  const order = defineJob<string>('order', { workflow: true, ...settings })
  const shop = {
    order,
    ledger: [] as string[],
    isDown: true,
    async fulfil(name: string, ctx: JobContext): Promise<unknown> {
      await ctx.step('charge', () => void shop.ledger.push(`charge ${name}`))
      await ctx.step('ship', () => {
        if (shop.isDown) throw new PermanentError('the carrier is down')
        shop.ledger.push(`ship ${name}`)
      })
      return name
    },
    run: (hf: Holdfast, hooks = [refund, alert]) =>
      hf.runUntilEmpty({
        handlers: [
          handle(order, (name, ctx) => shop.fulfil(name, ctx)),
          ...hooks.map((hook) => handle(hook, ({ input }) => void shop.ledger.push(`${hook.type} ${input}`))),
        ],
      }),
    /** Runs the jobs during the outage, and then ends it. */
    async fail(hf: Holdfast): Promise<void> {
      await shop.run(hf)
      shop.isDown = false
    },
  }
  return shop
}
