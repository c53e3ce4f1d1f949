/** The interface that each library implements for the suite: a transaction that inserts an order and enqueues a job. */
import type { Transaction } from 'holdfast'

export interface Work {
  readonly order: number
  /** Called inside the transaction, after the order is inserted. A synchronous library does not await it. */
  enqueue(transaction: Transaction): Promise<unknown>
  /** Awaited before the commit, if the library supports asynchronous transactions. */
  readonly inside?: () => Promise<void>
  /** Makes the application throw after the enqueue, so that the transaction is rolled back. */
  readonly fails?: boolean
}

/** A library connected to one database with a single connection. */
export interface Session {
  transaction(work: Work): Promise<void>
  close(): Promise<void>
}

export interface Library {
  readonly name: string
  /** False if the library's transactions are synchronous and end before any awaited code resumes. */
  readonly isAsync: boolean
  open(fixture: string): Session | Promise<Session>
}

export class Failure extends Error {}

/** The rest of an asynchronous transaction after the order is inserted. */
export async function enqueueAndEnd(transaction: Transaction, { enqueue, inside, fails }: Work): Promise<void> {
  await enqueue(transaction)
  await inside?.()
  if (fails === true) throw new Failure('the application failed')
}

/** The synchronous variant. The test checks the enqueued job afterwards. */
export function enqueueSync(transaction: Transaction, { enqueue, fails }: Work): void {
  void enqueue(transaction)
  if (fails === true) throw new Failure('the application failed')
}

export async function ended(run: () => unknown): Promise<void> {
  try {
    await run()
  } catch (error) {
    if (!(error instanceof Failure)) throw error
  }
}
