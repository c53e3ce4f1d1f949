// One job of 1,000 steps (--steps): each step has a call to the store to itself.
export { extra, run, unit } from './steps.mjs'

export const defaults = { concurrency: 1, jobs: 1, steps: 1_000 }
