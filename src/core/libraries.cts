/**
 * Loads libraries on first use, for callers that cannot wait for `import()`. This file is CommonJS because bundlers and
 * file tracers follow `require`, but not `createRequire`. Each library is retained, because a later `require` can fail
 * after a deployment has deleted the files.
 */
let pino: typeof import('pino') | undefined
let xstate: typeof import('xstate') | undefined

function loadPino(): typeof import('pino') {
  pino ??= require('pino') as typeof import('pino')
  return pino
}

function loadXState(): typeof import('xstate') {
  xstate ??= require('xstate') as typeof import('xstate')
  return xstate
}

export = { loadPino, loadXState }
