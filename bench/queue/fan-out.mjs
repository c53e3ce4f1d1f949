// `invoke-many` through a peer: a flow of one parent and its children, in which the parent reads their return values.
import { inputs } from '../scenario/shared.mjs'
import { timeFanOuts } from '../scenario/subjobs/invoke-many.mjs'

export async function fanOut(module, options) {
  const flows = await module.openFanOuts({ ...options, name: 'fan-out' })
  const value = await timeFanOuts(options, { fanOut: (count) => flows.run(inputs(0, count, options.payloadBytes)) })
  await flows.close()
  return value
}
