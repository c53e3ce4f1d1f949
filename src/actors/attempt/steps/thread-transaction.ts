/** A step's transaction in a thread or process, as the main thread writes to it. The thread runs each statement. */
import type { MainMessage } from '../../../../workers/handler-protocol.ts'
import type { Dialect, TransactionRows } from '../../../backends/transactional.ts'
import { HoldfastError } from '../../../core/errors.ts'
import { ADAPTED, type AsynchronousTransaction } from '../../../transactions/caller-transaction.ts'
import { type StatementReply, TransactionEnd } from '../../../transactions/joined-calls.ts'

export class ThreadTransaction {
  readonly end = new TransactionEnd()
  readonly #caller: AsynchronousTransaction
  readonly #receivers = new Map<number, (reply: StatementReply) => void>()
  #lastStatement = 0

  /** `call` identifies the step in the thread, which also checks that the transaction is open. */
  constructor(call: number, dialect: Dialect, post: (message: MainMessage) => void) {
    const execute: AsynchronousTransaction['execute'] = async (text, values) => {
      const statement = ++this.#lastStatement
      const replied = new Promise<StatementReply>((resolve) => this.#receivers.set(statement, resolve))
      post({ type: 'statement', call, statement, text, values })
      return rowsIn(await replied)
    }
    const checks = { requireOpen: () => undefined, probe: () => null }
    this.#caller = { [ADAPTED]: true, dialect, isSynchronous: false, ...checks, execute, onEnd: this.end.onEnd }
  }

  forWrite(): AsynchronousTransaction {
    return this.#caller
  }

  receive(statement: number, reply: StatementReply): void {
    this.#receivers.get(statement)?.(reply)
    this.#receivers.delete(statement)
  }
}

function rowsIn(reply: StatementReply): TransactionRows {
  if ('rows' in reply) return reply.rows
  const { code, message } = reply
  throw code === 'INVALID_ARGUMENT' ? new HoldfastError(code, message) : Object.assign(new Error(message), { code })
}
