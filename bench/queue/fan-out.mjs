// Runs the `invoke-many` scenario on a peer, as a flow in which one parent reads the return values of its children.
import { inputs } from '../scenario/shared.mjs'
import { timeFanOuts } from '../scenario/subjobs/invoke-many.mjs'

export async function fanOut(module, options) {
  const flows = await module.openFanOuts({ ...options, name: 'fan-out' })
  const value = await timeFanOuts(options, { fanOut: (count) => flows.run(inputs(0, count, options.payloadBytes)) })
  await flows.close()
  return value
}
