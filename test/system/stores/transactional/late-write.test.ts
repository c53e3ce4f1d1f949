/** Writes that a step function makes after an await fall outside a synchronous transaction. */
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { connect, defineJob, handle, inThread, retry } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { temporaryFolder } from '../../../support/cli.ts'
import { silent } from '../../../support/silent.ts'

const MODULE = new URL('../../../support/handlers/late-write.mjs', import.meta.url)
const task = defineJob<string>('task', { retry: retry.immediate(3) })

test.each(['inline', 'thread', 'process'] as const)(
  'reports a write after an await and does not repeat it: %s',
  async (isolation) => {
    const path = join(temporaryFolder(), 'jobs.db')
    const hf = await connect(`sqlite:${path}`, { logger: silent })
    const db = new Database(path).exec('CREATE TABLE written (moment TEXT)')
    onTestFinished(() => hf.close().then(() => void db.close()))
    const { default: run, transaction } = await import(MODULE.href)
    const job = await hf.enqueue(task, path)
    await hf.runUntilEmpty({
      handlers: [isolation === 'inline' ? handle(task, run) : inThread(task, MODULE, { isolation })],
      transaction,
      concurrency: 1,
    })
    await expect(job.result()).rejects.toThrow(
      /INVALID_ARGUMENT.*after an await are outside the transaction and persist/,
    )
    expect(db.prepare('SELECT moment FROM written').pluck().all()).toEqual(['after'])
  },
)
