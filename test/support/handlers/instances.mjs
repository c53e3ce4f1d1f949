// Passes class instances to every API that stores a value. Runs inline, in a thread or in a process.
import { Readable } from 'node:stream'

class Money {
  #cents = 250
  toJSON() {
    return { cents: this.#cents }
  }
}

class Invite {
  email = 'a@example.org'
  note = undefined
  at = new Date(7)
  prices = new Map([['first', [new Money()]]])
  call = Object.defineProperty({ toolName: 'look' }, Symbol('origin'), { value: 1 })
  send = () => 'sent'
}

class Tenant {
  id = 42
}

export const invite = () => new Invite()
export const tenant = () => new Tenant()

/**
 * @param {unknown} input
 * @param {import('holdfast').JobContext} ctx
 */
export default async function instances(input, ctx) {
  const step = await ctx.step('step', invite)
  await ctx.progress(invite())
  await ctx.emit(invite())
  const { id } = await ctx.enqueue('nobody', invite(), { queue: 'elsewhere', metadata: tenant() })
  const refusals = []
  for (const lost of [Promise.resolve(1), Readable.from(['a'])])
    await ctx.enqueue('nobody', { lost }).catch(({ code, details }) => refusals.push(`${code} ${details.path}`))
  return { input, step, output: invite(), next: id, refusals }
}
