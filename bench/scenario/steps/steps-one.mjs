// Measures one job with 1,000 steps (--steps). No other job runs, so every step needs its own store call.
export { extra, run, unit } from './steps.mjs'

export const defaults = { concurrency: 1, jobs: 1, steps: 1_000 }
