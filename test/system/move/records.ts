/** Builds the records of a move, and drives one store's `Mover`. */
import { type ConnectOptions, connect, defineJob, handle } from 'holdfast'
import { expect, onTestFinished } from 'vitest'
import type { Mover } from '#dist/src/backends/mover.js'
import type { ExportedKind, MovedJob, MoveRecords } from '#dist/src/backends/protocol/index.js'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { silent } from '../../support/silent.ts'

export const FENCE = 'closed'

export const jobOf = (number: number, { queue = 'default', ...fields }: Partial<MovedJob> = {}): MovedJob => ({
  id: `${queue}/${String(number).padStart(26, '0')}`,
  queue,
  type: 'task',
  state: 'queued',
  priority: 0,
  createdAt: 1,
  updatedAt: 1,
  runAt: 1,
  deadlineAt: null,
  timeoutMs: null,
  attempts: 0,
  maxAttempts: 100,
  maxAttemptsFixed: false,
  crashes: 0,
  maxCrashes: 3,
  retry: null,
  idempotencyKey: null,
  concurrencyKey: null,
  metadata: null,
  traceId: null,
  replayOf: null,
  partition: null,
  workerId: null,
  leaseEpoch: null,
  startedAt: null,
  finishedAt: null,
  cancelRequested: false,
  lastFailure: null,
  dlqCode: null,
  keepResultMs: null,
  payload: String(number),
  output: null,
  progress: null,
  ...fields,
})

export async function pagesOf<Kind extends ExportedKind>(mover: Mover, kind: Kind) {
  const pages: (readonly MoveRecords[Kind][])[] = []
  for await (const page of mover.export(kind)) pages.push(page)
  return pages
}

export async function openSide(url: string, namespace: string, options?: ConnectOptions) {
  const hf = await connect(url, { namespace, logger: silent, ...options })
  onTestFinished(() => hf.close())
  const { backend } = clientInternals(hf).engine
  const mover = (await backend.backend.openMover?.()) as Mover
  const close = async () => mover.setMark((await mover.mark())?.text ?? null, { text: FENCE, isClosed: true })
  const reopen = async () => {
    await mover.finishImport(FENCE)
    await mover.setMark(FENCE, { text: 'open', isClosed: false })
  }
  /** Imports records, and checks that they are exported unchanged. */
  const load = async <Kind extends ExportedKind>(kind: Kind, records: readonly MoveRecords[Kind][]) => {
    await close()
    await mover.import(FENCE, kind, records)
    expect((await pagesOf(mover, kind)).flat()).toEqual(records)
  }
  const work = async () => {
    const inputs: unknown[] = []
    await hf.runUntilEmpty({
      handlers: [handle(defineJob('task'), (input) => inputs.push(input))],
      concurrency: 1,
    })
    return inputs
  }
  return { hf, backend, mover, close, reopen, load, work }
}
