// An entity whose state, messages and replies are class instances.
import { defineEntity, handleEntity, retry } from 'holdfast'
import { z } from 'zod'

export class Money {
  #cents
  constructor(cents) {
    this.#cents = cents
  }
  get cents() {
    return this.#cents
  }
  toJSON() {
    return String(this.#cents)
  }
  static fromJSON = (text) => new Money(Number(text))
}

export class Wallet {
  deposits = []
  get total() {
    return new Money(this.deposits.reduce((sum, { cents }) => sum + cents, 0))
  }
}

export const wallet = defineEntity('wallet', {
  initial: () => new Wallet(),
  classes: [Money, Wallet],
  state: z.instanceof(Wallet),
  messages: { deposit: z.instanceof(Money), forward: null, echo: null, spoil: null },
  retry: retry.none(),
})

export default handleEntity(wallet, {
  async deposit(money, ctx) {
    const { cents } = await ctx.step('read', () => ctx.state.total)
    ctx.state.deposits.push(money)
    return new Money(cents + money.cents)
  },
  forward: (money, ctx) => ctx.send(wallet, ctx.key, 'deposit', money),
  echo: (message) => message,
  spoil: (_, ctx) => ctx.state.deposits.push(new (class Voucher {})()),
})
