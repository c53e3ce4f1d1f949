// plainjob with `synchronous=FULL`, like Holdfast. Its default is NORMAL, which can lose acknowledged jobs in a power
// failure (see plainjob-defaults.mjs). Completed jobs are retained in its table.
import { version as installed, plainjob } from './plainjob-queue.mjs'

export const name = 'plainjob'
export const version = installed
export const settings =
  'same better-sqlite3 as Holdfast, WAL, synchronous=FULL (default: NORMAL), addMany for bulk, one loop per slot, logging off; completed jobs are retained'

export const open = plainjob('FULL')
