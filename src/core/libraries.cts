/**
 * The libraries of `load-library.ts`. This file is CommonJS because bundlers and file tracers follow `require`, but not
 * `createRequire`.
 */
export = {
  pino: (): typeof import('pino') => require('pino'),
  xstate: (): typeof import('xstate') => require('xstate'),
}
