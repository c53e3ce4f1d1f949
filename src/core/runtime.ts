/** Detects the JavaScript runtime. Bun and Deno imitate Node, but lack some of the APIs that Holdfast uses. */

export type Runtime = 'Node' | 'Bun' | 'Deno'

function detectRuntime(): Runtime {
  if (process.versions.bun !== undefined) return 'Bun'
  return process.versions.deno === undefined ? 'Node' : 'Deno'
}

export const RUNTIME: Runtime = detectRuntime()
