// Graphile Worker with the fastest settings found, which are those of its own benchmark. It fetches 500 jobs at a time
// and writes completions in batches.
// Also tried: batching completions for 10 or 100 ms (slower), fetching 1,000 jobs at a time (no change), a delay after
// a partial fetch (slower), and one connection per slot (no faster, and 100 slots would use every connection of a
// default server).
import { graphile, version as installed } from './graphile.mjs'

export const name = 'graphile-worker'
export const version = installed
export const settings =
  'localQueue of 500, completeJobBatchDelay and failJobBatchDelay 0, concurrentJobs = slots, maxPoolSize 10, addJobs for bulk, logging off'

export const open = graphile(() => ({
  maxPoolSize: 10,
  localQueue: { size: 500 },
  completeJobBatchDelay: 0,
  failJobBatchDelay: 0,
}))
