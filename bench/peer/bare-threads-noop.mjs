// The baseline for `threads-noop`: Piscina without Holdfast.
import { WARM_UPS } from '../scenario/threads-noop.mjs'
import { runBare } from '../thread/bare.mjs'

export { name, settings, version } from '../thread/bare.mjs'

export const run = (options) =>
  runBare({ ...options, warmUps: WARM_UPS }, new URL('../thread/noop.mjs', import.meta.url))
