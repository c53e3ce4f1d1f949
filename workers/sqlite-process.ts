/**
 * The process that opens the file of a SQLite store (see `src/backends/sqlite/connection/mode.ts`). It reads batches
 * from the store thread, and ends with its input.
 */
import { Socket } from 'node:net'
import { CHANNEL_DESCRIPTOR, encode, readFrames, toFrames } from '../src/backends/sqlite/connection/frames.ts'
import { StoreServer } from '../src/backends/sqlite/connection/server.ts'

/** A service manager signals every process of the service, but the application still has outcomes to write. */
const IGNORED_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR2'] as const

const applicationPid = Number(process.argv[2])

/** An ordinary exit would checkpoint an open store, which could overwrite a backup that is being restored. */
const end = (): void => void process.kill(process.pid, 'SIGKILL')

/** A call or a migration that the application has not survived is not committed later. */
function endIfOrphaned(): void {
  if (process.ppid !== applicationPid) end()
}

const channel = new Socket({ fd: CHANNEL_DESCRIPTOR })
const server = new StoreServer((messages) => channel.write(toFrames([messages], false)), endIfOrphaned)
const batch: Uint8Array[] = []

function onMessage(message: Uint8Array, isLast: boolean): void {
  batch.push(message)
  if (!isLast) return
  endIfOrphaned()
  channel.write(toFrames([server.run(batch.splice(0))], true))
}

for (const signal of IGNORED_SIGNALS) process.on(signal, () => {})
channel.on('end', end).on('error', end)
// This empty event shows that the process has started. It must leave before a long migration blocks the event loop.
channel.write(toFrames([encode([])], false), () => channel.on('data', readFrames(onMessage)))
