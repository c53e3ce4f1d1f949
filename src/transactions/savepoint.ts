/**
 * Checks whether a PostgreSQL transaction is open, for libraries that do not expose this. The server rejects a
 * savepoint outside a transaction.
 */
import { driverErrorOf } from '../backends/transactional.ts'
import { refuse } from './caller-transaction.ts'

const PROBE = 'SAVEPOINT holdfast_probe; RELEASE SAVEPOINT holdfast_probe'
const NO_TRANSACTION = '25P01'
export const FAILED_TRANSACTION = '25P02'

export const NONE_IS_OPEN = 'no transaction is open on this connection; run BEGIN first'
export const HAS_FAILED = 'the transaction has failed and can only be rolled back'

/** Sends both statements in one message. Neither allocates a transaction id. */
export async function probe(run: (text: string) => PromiseLike<unknown>): Promise<void> {
  try {
    await run(PROBE)
  } catch (cause) {
    const { code } = driverErrorOf(cause)
    if (code === NO_TRANSACTION) throw refuse(NONE_IS_OPEN)
    if (code === FAILED_TRANSACTION) throw refuse(HAS_FAILED)
    throw cause
  }
}
