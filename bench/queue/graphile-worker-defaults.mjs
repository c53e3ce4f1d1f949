// Graphile Worker with its defaults: each slot fetches and completes its jobs one by one, over at most ten connections.
import { graphile, version as installed } from './graphile.mjs'

export const name = 'graphile-worker-defaults'
export const version = installed
export const settings = 'default settings, concurrentJobs = slots, addJobs for bulk, logging off'

/** Lower job counts, so that a run finishes within 30 s. */
export const jobs = { process: 10_000 }

export const open = graphile(() => ({}))
