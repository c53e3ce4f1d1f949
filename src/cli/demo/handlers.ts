/**
 * The demo's handlers. The scan is safe to retry, because each file job has an idempotency key derived from its path.
 * The file and poison handlers run in threads, and the others run inline.
 */
import { createHash } from 'node:crypto'
import { type EnqueueRequest, type Handler, type Holdfast, handle, inThread, type JobContext } from '../../index.ts'
import {
  DELAY_MS,
  delayedJob,
  fileJob,
  flakyJob,
  lateJob,
  poisonJob,
  reportJob,
  type ScanInput,
  type ScanOutput,
  scanJob,
} from './definitions.ts'
import { listFiles } from './folder.ts'
import { readablePath } from './path.ts'
import { makeReport } from './report.ts'

const BATCH_JOBS = 500

export interface DemoContext {
  readonly store: Holdfast
}

export const demoHandlers: readonly Handler<DemoContext>[] = [
  handle<ScanInput, ScanInput, ScanOutput, DemoContext>(scanJob, scan),
  handle(flakyJob, (input, { attempt }) => {
    if (attempt <= input.failures) throw new Error(`simulated failure ${attempt} of ${input.failures}`)
    return `succeeded at attempt ${attempt}`
  }),
  handle(lateJob, () => {
    throw new Error('a job past its deadline was run')
  }),
  handle(delayedJob, () => 'ran after its delay'),
  handle(reportJob, (_input, { context, queue, signal }: JobContext<DemoContext>) =>
    makeReport(context.store, queue, signal),
  ),
  inThread(fileJob, new URL('./digest-file.js', import.meta.url)),
  inThread(poisonJob, new URL('./poison.js', import.meta.url)),
]

async function scan(input: ScanInput, { context, queue, signal }: JobContext<DemoContext>): Promise<ScanOutput> {
  const { store } = context
  const enqueueAll = async (requests: readonly EnqueueRequest[]): Promise<number> => {
    signal.throwIfAborted()
    return new Set((await store.enqueueMany(requests)).map(({ id }) => id)).size
  }
  let accepted = await enqueueAll(extras(queue))
  let files = 0
  let batch: EnqueueRequest[] = []
  for await (const bytes of listFiles(input)) {
    files += 1
    batch.push(toRequest(input.folder, bytes, queue))
    if (batch.length < BATCH_JOBS) continue
    accepted += await enqueueAll(batch)
    batch = []
  }
  accepted += await enqueueAll(batch)
  return { files, accepted }
}

function toRequest(folder: string, bytes: Buffer, queue: string): EnqueueRequest {
  // The path is hashed because it can exceed the key length limit and contain any byte.
  const key = `file:${createHash('sha256').update(bytes).digest('hex')}`
  const input = { folder, ...readablePath(bytes) }
  return { job: fileJob as EnqueueRequest['job'], input, options: { queue, idempotencyKey: key } }
}

function extras(queue: string): readonly EnqueueRequest[] {
  const at = (key: string) => ({ queue, idempotencyKey: key, priority: 1 })
  return [
    { job: flakyJob as EnqueueRequest['job'], input: { failures: 2 }, options: at('flaky') },
    { job: poisonJob as EnqueueRequest['job'], input: null, options: at('poison') },
    { job: lateJob as EnqueueRequest['job'], input: null, options: { ...at('late'), deadline: Date.now() - 1 } },
    { job: delayedJob as EnqueueRequest['job'], input: null, options: { ...at('delayed'), delay: DELAY_MS } },
  ]
}
