// The baseline for `threads`: Piscina without Holdfast.
import { WARM_UPS } from '../scenario/threads.mjs'
import { runBare } from '../thread/bare.mjs'

export { name, settings, version } from '../thread/bare.mjs'

export const run = (options) =>
  runBare({ ...options, warmUps: WARM_UPS }, new URL('../thread/cpu.mjs', import.meta.url))
