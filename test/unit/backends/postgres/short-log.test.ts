/** Tests the log lines that stay in a job's row, and the statements that an everyday job needs. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { Statements } from '#dist/src/backends/postgres/statement.js'
import type { Ack, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { at, FreshStore } from '../../../support/postgres/fresh-store.ts'
import { claim, claimOf, complete } from '../../../support/protocol.ts'

const store = new FreshStore()

const updateOf = (numbers: number[], progress: string | null = null, maxLogLines = 100) => ({
  progress,
  lines: numbers.map((number) => ({ number, text: `"${number}"` })),
  maxLogLines,
})

async function update(jobs: readonly ClaimedJob[], ...args: Parameters<typeof updateOf>) {
  const updates = jobs.map(({ id, token }) => ({ id, token, ...updateOf(...args) }))
  return (await store.backend.call('job.update', { updates })).ackResults
}

const ack = (acks: Ack[], claims = [claimOf({ limit: 1 })]) =>
  store.backend.call('job.ackAndClaim', { acks, claims, resend: false })

async function linesOf({ id }: ClaimedJob): Promise<string[]> {
  const { logs } = await store.backend.call('job.logs', { queries: [{ id, after: null, limit: 1_000 }] })
  return at(logs, 0).map(({ text }) => text)
}
const numbersOf = async (job: ClaimedJob) => (await linesOf(job)).map((text) => Number(JSON.parse(text)))

async function running(): Promise<ClaimedJob> {
  await store.add(1)
  return at(await claim(store.backend), 0)
}

/** Releases a job that has not started, which leaves it without history, and claims it again. */
async function claimedAgain({ id, token }: ClaimedJob): Promise<ClaimedJob> {
  await ack([{ kind: 'release', id, token, started: false, durationMs: 0, retentionMs: null }], [])
  return at(await claim(store.backend), 0)
}

function recordStatements(): () => string[] {
  const get = vi.spyOn(Statements.prototype, 'get')
  onTestFinished(() => get.mockRestore())
  return () => get.mock.calls.map(([name]) => name)
}

it('needs one statement for an update, and one for the ack with the last lines', async () => {
  const job = await running()
  const statements = recordStatements()
  await update([job], [1], '0.5')
  await ack([{ ...complete(job), update: updateOf([2, 3], '1') }])
  expect(statements()).toEqual(['job_update_in_row', 'job_ack_and_claim'])
  expect(await numbersOf(job)).toEqual([1, 2, 3])
  const { jobs } = await store.backend.call('job.get', { ids: [job.id] })
  expect(jobs).toMatchObject([{ state: 'completed', progress: '1' }])
})

it('completes many jobs with their log lines in one statement', async () => {
  await store.add(40)
  const jobs = await claim(store.backend, { limit: 40 })
  const statements = recordStatements()
  const acks = jobs.map((job) => ({ ...complete(job), update: updateOf([1], '1') }))
  await ack(acks, [])
  expect(statements()).toEqual(['job_ack'])
  expect(await numbersOf(at(jobs, 39))).toEqual([1])
})

it('rejects the update of an earlier lease', async () => {
  const job = await running()
  await claimedAgain(job)
  expect(await update([job], [1])).toEqual(['leaseLost'])
  expect(await numbersOf(job)).toEqual([])
})

it('stores resent lines once', async () => {
  const [job, acked] = [await running(), await running()]
  await update([job, acked], [1, 2])
  await update([job], [1])
  await ack([{ ...complete(acked), update: updateOf([2, 3]) }])
  expect(await numbersOf(job)).toEqual([1, 2])
  expect(await numbersOf(acked)).toEqual([1, 2, 3])
})

it.each([1, 3, 8, 10, 100])('retains the newest %i lines while a log outgrows the row', async (max) => {
  const job = await running()
  const written: number[] = []
  for (let number = 1; number <= 12; number += 1) {
    written.push(number)
    await update([job], [number], null, max)
    expect(await numbersOf(job)).toEqual(written.slice(-max))
  }
  await ack([complete(job)])
  expect(await numbersOf(job)).toEqual(written.slice(-max))
})

it('counts the lines of an earlier lease towards the limit', async () => {
  const job = await running()
  await update([job], [1, 2], null, 3)
  await ack([{ ...complete(await claimedAgain(job)), update: updateOf([1, 3], null, 3) }])
  expect(await numbersOf(job)).toEqual([2, 1, 3])
})

it('returns the text of a line unchanged', async () => {
  const job = await running()
  const text = JSON.stringify({ msg: '\0 \ud800 \\u0000 "{a,b}" \n 😀 ü \u2028', z: 1, a: 2 })
  const { id, token } = job
  await store.backend.call('job.update', { updates: [{ id, token, ...updateOf([]), lines: [{ number: 1, text }] }] })
  expect(await linesOf(job)).toEqual([text])
  await ack([{ ...complete(job), update: { ...updateOf([]), lines: [{ number: 2, text }] } }])
  expect(await linesOf(job)).toEqual([text, text])
})

it('archives a short log that a late update moves while the job finishes', async () => {
  const job = await running()
  await update([job], [1, 2])
  const other = await store.server.connect()
  onTestFinished(() => other.end())
  await other.query('BEGIN; SELECT FROM holdfast.job FOR UPDATE')
  const late = update([job], [9])
  await store.untilWaiting(1)
  const failure = { code: 'ERROR', message: 'failed' }
  const finished = ack([{ ...complete(job), kind: 'dead', failure, code: 'PERMANENT', crashes: 0 } as Ack], [])
  await store.untilWaiting(2)
  await other.query('COMMIT')
  expect((await finished).ackResults).toEqual(['applied'])
  await late
  expect(await numbersOf(job)).toEqual([1, 2])
})

it('keeps a short log through a retry, and archives it with the lines of the next attempt', async () => {
  const job = await running()
  await update([job], [1, 2])
  const failure = { code: 'ERROR', message: 'failed' }
  const retry = { ...complete(job), kind: 'retry', failure, delayMs: 0, crashes: 0, retry: null, maxAttempts: 5 } as Ack
  await ack([retry], [])
  expect(await numbersOf(job)).toEqual([1, 2])
  await ack([{ ...complete(at(await claim(store.backend), 0)), update: updateOf([1]) }])
  expect(await numbersOf(job)).toEqual([1, 2, 1])
})

it('archives the short log of a cancelled job, and deletes that of a job without retention', async () => {
  const [cancelled, deleted] = [await running(), await running()]
  await update([cancelled, deleted], [1])
  const { outcomes } = await store.backend.call('job.cancel', { ids: [cancelled.id], force: true, retentionMs: null })
  const { ackResults } = await ack([{ ...complete(deleted), retentionMs: 0, update: updateOf([2]) }])
  expect([outcomes, ackResults]).toEqual([['cancelled'], ['applied']])
  expect([await numbersOf(cancelled), await numbersOf(deleted)]).toEqual([[1], []])
})

it('gives a replay its own short log', async () => {
  const job = await running()
  await update([job], [1, 2])
  await ack([complete(job)], [])
  await store.add(1, () => ({ replayOf: job.id }))
  const replay = at(await claim(store.backend), 0)
  await update([replay], [1])
  await ack([{ ...complete(replay), update: updateOf([3]) }])
  expect(await numbersOf(job)).toEqual([1, 2])
  expect(await numbersOf(replay)).toEqual([1, 3])
})
