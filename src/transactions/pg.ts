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
  return {
    dialect: 'postgres',
    isSynchronous: false,
    requireOpen: () => {
      if (statusOf(value) === 'E') throw refuse(HAS_FAILED)
    },
    // Probe unless the status is reliable: a pending query may begin or end a transaction, and older pg has no status.
    probe: () => (isDrained(value) && statusOf(value) === 'T' ? null : probe((text) => run({ text }))),
    execute: async (text: string, values: TransactionValue[]): Promise<TransactionRows> =>
      rowsOf(await run({ text, values, rowMode: 'array' })),
    onEnd: (listener) => onEnd(value as object, listener),
  }
}

/** The callbacks waiting for each client's transaction to end. They share one event listener, which is then removed. */
const waiting = new WeakMap<object, Set<() => void>>()

function onEnd(client: object, listener: () => void): void {
  const status = statusOf(client)
  if (status === 'I') {
    listener()
    return
  }
  // Older versions of pg do not report the transaction status.
  if (typeof status !== 'string') return
  const known = waiting.get(client)
  if (known !== undefined) {
    known.add(listener)
    return
  }
  const listeners = new Set([listener])
  waiting.set(client, listeners)
  // pg emits `drain` when all queries have been answered, before the code that awaits the COMMIT resumes.
  const onDrain = (): void => {
    if (statusOf(client) !== 'I') return
    methodOf(client, 'removeListener')?.('drain', onDrain)
    waiting.delete(client)
    for (const each of listeners) each()
  }
  methodOf(client, 'on')?.('drain', onDrain)
}

/** True if no query is running or queued, so that the last reported status is current. */
const isDrained = (client: unknown): boolean => memberOf(client, 'readyForQuery') === true

/** The last status that the server reported: `I` is idle, `T` is in a transaction, and `E` is in a failed one. */
function statusOf(client: unknown): unknown {
  try {
    return methodOf(client, 'getTransactionStatus')?.()
  } catch {
    return null // The native client needs a newer libpq for this.
  }
}
