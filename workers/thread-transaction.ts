/**
 * Runs `ctx.transaction` in a thread or process. The thread has no client, so the main thread sends it the statements of
 * the calls that join the transaction. Loaded on first use, because most threads need no codec and no adapters.
 */
import { driverErrorOf } from '../src/backends/transactional.ts'
import type { AsynchronousTransaction } from '../src/transactions/caller-transaction.ts'
import type { JoinedCalls } from '../src/transactions/joined-calls.ts'
import type { MainMessage, StatementReply } from './handler-protocol.ts'

export { commitStep } from '../src/transactions/step-commit.ts'

export async function runStatement(
  joined: JoinedCalls,
  { text, values }: Extract<MainMessage, { type: 'statement' }>,
): Promise<StatementReply> {
  try {
    const caller = joined.caller as AsynchronousTransaction
    await caller.probe()
    caller.requireOpen()
    // A Buffer arrives as a Uint8Array, which not every driver binds.
    const bound = values.map((value) => (value instanceof Uint8Array ? Buffer.from(value) : value))
    return { rows: (await caller.execute(text, bound)).map((row) => (Array.isArray(row) ? [...row] : { ...row })) }
  } catch (error) {
    return driverErrorOf(error)
  }
}
