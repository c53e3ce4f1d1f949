// 100 jobs at once, each of 100 steps (--steps) one after another, whose results have the size of --payload.
export { stepCosts as extra } from '../../step/measure.mjs'
export { runSteps as run } from '../../step/ours.mjs'

export const unit = { name: 'steps/s', higherIsBetter: true }
export const defaults = { concurrency: 100, jobs: 100, steps: 100 }
