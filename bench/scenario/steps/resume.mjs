// Measures resuming a job with 1,000 stored steps (--steps), from the signal until the handler has replayed them all.
export { run, unit } from './signal.mjs'

export const defaults = { concurrency: 10, jobs: 10, steps: 1_000 }
