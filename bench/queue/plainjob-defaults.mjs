// plainjob with its default `synchronous=NORMAL`, which can lose acknowledged jobs in a power failure. Completed jobs
// are retained in its table.
import { version as installed, plainjob } from './plainjob-queue.mjs'

export const name = 'plainjob-defaults'
export const version = installed
export const settings =
  'same better-sqlite3 as Holdfast, WAL, synchronous=NORMAL (default), addMany for bulk, one loop per slot, logging off; completed jobs are retained'

export const open = plainjob('NORMAL')
