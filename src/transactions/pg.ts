/** The adapter for `pg` clients and compatible objects, either standalone or checked out from a pool. */
import type { TransactionRows, TransactionValue } from '../backends/transactional.ts'
import { type CallerTransaction, hasMethods, memberOf, methodOf, refuse, rowsOf } from './caller-transaction.ts'
import { HAS_FAILED, probe } from './savepoint.ts'

export function adaptPg(value: unknown): CallerTransaction | null {
  if (hasMethods(value, 'query', 'connect') && typeof memberOf(value, 'totalCount') === 'number') {
    throw refuse('got a pool, not a transaction; get a client with pool.connect(), run BEGIN, and pass that client')
  }
  const query = methodOf(value, 'query')
  if (query === null || !hasMethods(value, 'escapeIdentifier', 'escapeLiteral')) return null
  const run = async (config: object): Promise<unknown> => query(config)
  const askServer = (): Promise<void> => probe((text) => run({ text }))
  // The status is not reliable while a query is pending, which may begin or end a transaction. Older pg has no status.
  const isKnownOpen = (): boolean => isDrained(value) && statusOf(value) === 'T'
  const execute = async (text: string, values: TransactionValue[]): Promise<TransactionRows> => {
    // The caller may have sent ROLLBACK since the probe. A statement sent after that would commit on its own.
    if (!isDrained(value) || statusOf(value) === 'I') await askServer()
    return rowsOf(await run({ text, values, rowMode: 'array' }))
  }
  const probeIfNeeded = async (): Promise<void> => (isKnownOpen() ? undefined : askServer())
  return {
    dialect: 'postgres',
    isSynchronous: false,
    // The native client, which has no `connection`, prepares every statement that comes with a list of values.
    acceptsScripts: memberOf(value, 'connection') !== undefined,
    requireOpen: () => {
      if (statusOf(value) === 'E') throw refuse(HAS_FAILED)
    },
    probe: () => (isKnownOpen() ? null : oneAtATime(value as object, probeIfNeeded)),
    execute: (text, values) => oneAtATime(value as object, () => execute(text, values)),
    onEnd: (listener) => onEnd(value as object, listener),
    mayCloseConnection: () => true,
    listenForErrors: () => listenForErrors(value),
  }
}

const ignoreError = (): void => {}

/** A pool does not listen on a client that is checked out. A client gets at most one listener. */
function listenForErrors(client: unknown): () => void {
  const stop = (): void => void methodOf(client, 'removeListener')?.('error', ignoreError)
  stop()
  methodOf(client, 'on')?.('error', ignoreError)
  return stop
}

/** The end of Holdfast's last query on each client, while that query is pending. */
const pendingQueries = new WeakMap<object, Promise<void>>()

/**
 * Calls `send` after Holdfast's earlier queries on the client have finished, or at once if there are none. pg has
 * deprecated its own query queue, which concurrent `enqueueTx` calls would otherwise use.
 */
function oneAtATime<T>(client: object, send: () => Promise<T>): Promise<T> {
  const reply = pendingQueries.get(client)?.then(send) ?? send()
  const forget = (): void => {
    if (pendingQueries.get(client) === finished) pendingQueries.delete(client)
  }
  const finished = reply.then(forget, forget)
  pendingQueries.set(client, finished)
  return reply
}

/** The callbacks waiting for each client's transaction to end. They share one event listener, which is then removed. */
const endListeners = new WeakMap<object, Set<() => void>>()

function onEnd(client: object, listener: () => void): void {
  const status = statusOf(client)
  if (status === 'I') {
    listener()
    return
  }
  // Older versions of pg do not report the transaction status.
  if (typeof status !== 'string') return
  const existing = endListeners.get(client)
  if (existing !== undefined) {
    existing.add(listener)
    return
  }
  const listeners = new Set([listener])
  endListeners.set(client, listeners)
  // pg emits `drain` when all queries have been answered, before the code that awaits the COMMIT resumes.
  const onDrain = (): void => {
    if (statusOf(client) !== 'I') return
    methodOf(client, 'removeListener')?.('drain', onDrain)
    endListeners.delete(client)
    for (const endListener of listeners) endListener()
  }
  methodOf(client, 'on')?.('drain', onDrain)
}

/**
 * True if no query is running or queued, so that the last reported status is current. The member is private to pg. If it
 * is missing, the server is asked.
 */
const isDrained = (client: unknown): boolean => memberOf(client, 'readyForQuery') === true

/** The last status that the server reported: `I` is idle, `T` is in a transaction, and `E` is in a failed one. */
function statusOf(client: unknown): unknown {
  try {
    return methodOf(client, 'getTransactionStatus')?.()
  } catch {
    return null // The native client needs a newer libpq for this.
  }
}
