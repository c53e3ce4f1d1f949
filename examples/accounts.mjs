// Each account is an entity. A transfer debits one account and credits another exactly once, although its first attempt
// fails. A timer then closes each account's statement.
// Run: node examples/accounts.mjs
import { connect, defineEntity, handleEntity, retry } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const account = defineEntity('account', {
  initial: () => ({ balance: 0, statement: null }),
  retry: retry.immediate(3),
})

const handler = handleEntity(account, {
  deposit: ({ amount }, ctx) => {
    ctx.state.balance += amount
    ctx.setTimer('statement', '200ms', 'closeStatement', null)
  },
  transfer: ({ to, amount }, ctx) => {
    if (amount > ctx.state.balance) return 'declined'
    ctx.state.balance -= amount
    ctx.send(account, to, 'deposit', { amount })
    // Neither the debit nor the deposit of a failed attempt takes effect.
    if (ctx.attempt === 1) throw new Error('the fraud check is unavailable')
    return 'accepted'
  },
  closeStatement: (_, ctx) => {
    ctx.state.statement = `${ctx.key} has ${ctx.state.balance}`
  },
})

const hf = await connect('sqlite::memory:')
const checking = hf.entity(account, 'checking')
await checking.send('deposit', { amount: 100 })
const first = await checking.send('transfer', { to: 'savings', amount: 70 })
const second = await checking.send('transfer', { to: 'savings', amount: 70 })

await hf.worker({ handlers: [handler] })
console.log(`transfers: ${await first.result()}, ${await second.result()}`)

for (const key of ['checking', 'savings']) {
  for await (const state of hf.entity(account, key).watch()) {
    if (!state?.statement) continue
    console.log(state.statement)
    break
  }
}
await hf.close()
