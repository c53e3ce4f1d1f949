// Finds out which cases this machine cannot run.
import { program } from '../../../bench/postgres.mjs'
import { findMissingSupport, isInstalled } from './hosts/sandbox.mjs'
import { SETUPS } from './stores/setups.mjs'

function hasPostgres() {
  try {
    return isInstalled(program('pg_basebackup'))
  } catch {
    return false
  }
}

let missingSupport

/** Returns what the machine lacks for the cases of a setup, or null. */
export function findMissing(setup) {
  if (missingSupport === undefined) missingSupport = findMissingSupport()
  const isMissing = (name) => !(name === 'postgres' ? hasPostgres() : isInstalled(name))
  return missingSupport ?? SETUPS[setup].programs.find(isMissing) ?? null
}
