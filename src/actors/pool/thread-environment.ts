/**
 * Builds the environment of handler threads and processes. Store URLs and credentials are removed, so that a handler
 * cannot accidentally write to the store without going through its lease.
 */

const STORE_NAMES =
  /^(HOLDFAST_.*|(DATABASE|POSTGRES|POSTGRESQL|PG|REDIS|VALKEY)_?(URL|URI|DSN)|PGPASSWORD|REDISCLI_AUTH)$/i
const STORE_ADDRESS = /^(postgres|postgresql|redis|rediss|redis\+cluster|redis\+sentinel|sqlite):/i

/** Removes the variables that have the name of a store setting, and any variable whose value is a store URL. */
export function handlerEnvironment(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const inherited = Object.entries(environment).filter(
    ([name, value]) => !STORE_NAMES.test(name) && !STORE_ADDRESS.test(value ?? ''),
  )
  return Object.fromEntries(inherited)
}

/**
 * Passes on only the source map flag. Other Node flags could reopen an inspector port or preload code meant for the
 * main thread.
 */
export const inheritedFlags = (): string[] => (process.sourceMapsEnabled ? ['--enable-source-maps'] : [])
