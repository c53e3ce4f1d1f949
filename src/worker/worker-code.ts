/** The code that only workers and stream consumers need. Clients load it through `load-worker.ts`. */
export { HoldfastError } from '../core/errors.ts'
export { runBounded } from './bounded-run.ts'
export { ConsumerRuntime } from './consumer-runtime.ts'
export { Runtime } from './runtime.ts'
