// Calls a URL with a real HTTP client and a credential. As a job, it can make the call in a step and catch its error.
import axios from 'axios'
import { retry } from 'holdfast'

const headers = { authorization: 'Bearer s3cret' }

export const call = ({ client, url }) =>
  client === 'fetch' ? fetch(url, { method: 'POST', headers }) : axios.post(url, {}, { headers, proxy: false })

export default async function run(input, ctx) {
  if (!input.inStep) return call(input)
  const cause = await ctx.step('call', () => call(input), { retry: retry.none() }).catch((error) => error.cause)
  if (ctx.attempt === 1) throw new Error(`first run saw ${cause.response.status}`)
  return cause
}
