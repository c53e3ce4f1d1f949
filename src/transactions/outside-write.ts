/**
 * Detects a write that the caller's transaction did not cover, because the transaction had ended or was never begun.
 * The write has already committed, and the caller may no longer await it, so this is a warning and not an error.
 */
import { firstValue } from '../backends/transactional.ts'
import type { Warn } from '../core/telemetry.ts'
import type { AsynchronousTransaction } from './caller-transaction.ts'

/** The two times are equal only in a transaction's first statement. Unlike a savepoint, this query never fails. */
const IS_FIRST_STATEMENT = 'SELECT (transaction_timestamp() = statement_timestamp())::text'

export async function warnIfOutsideTransaction(caller: AsynchronousTransaction, warn: Warn): Promise<void> {
  if (caller.canOutliveTransaction !== true || caller.dialect !== 'postgres') return
  const checked = check(caller, warn)
  // `postgres` sends the check ahead of the caller's COMMIT, but may never answer it after the transaction has ended.
  if (caller.isPipelined !== true) await checked
}

async function check(caller: AsynchronousTransaction, warn: Warn): Promise<void> {
  try {
    if (firstValue(await caller.execute(IS_FIRST_STATEMENT, [])) !== 'true') return
  } catch {
    return // The transaction has failed or its connection is lost, so the write is rolled back.
  }
  warn(
    { code: 'OUTSIDE_TRANSACTION' },
    'no transaction was open when enqueueTx or publishTx finished, so its write may have committed on its own. Run BEGIN first, and let every call settle before you commit or roll back',
  )
}
