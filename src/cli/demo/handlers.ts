/**
 * The demo's handlers. The scan is safe to retry, because each file job has an idempotency key derived from its path.
 * The file and poison handlers run in threads, and the others run inline.
 */

import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { lstat, opendir } from 'node:fs/promises'
import { type EnqueueRequest, type Handler, type Holdfast, handle, inThread, type JobContext } from '../../index.ts'
import { MODULE_URL } from '../../worker-file.ts'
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
import { absolutePath, readablePath } from './path.ts'
import { makeReport } from './report.ts'

const GIT_OUTPUT_BYTES_MAX = 64 * 1024 * 1024
const EXCLUDED = ['.git', 'node_modules']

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
  inThread(fileJob, new URL('./cli/demo/digest-file.js', MODULE_URL)),
  inThread(poisonJob, new URL('./cli/demo/poison.js', MODULE_URL)),
]

async function scan(input: ScanInput, { context, queue, signal }: JobContext<DemoContext>): Promise<ScanOutput> {
  const { store } = context
  const enqueueAll = async (requests: readonly EnqueueRequest[]): Promise<number> => {
    signal.throwIfAborted()
    return new Set((await store.enqueueMany(requests)).map(({ id }) => id)).size
  }
  let accepted = await enqueueAll(extraJobs(queue))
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
  return { job: fileJob, input, options: { queue, idempotencyKey: key } }
}

function extraJobs(queue: string): readonly EnqueueRequest[] {
  const withKey = (key: string) => ({ queue, idempotencyKey: key, priority: 1 })
  return [
    { job: flakyJob, input: { failures: 2 }, options: withKey('flaky') },
    { job: poisonJob, input: null, options: withKey('poison') },
    { job: lateJob, input: null, options: { ...withKey('late'), deadline: Date.now() - 1 } },
    { job: delayedJob, input: null, options: { ...withKey('delayed'), delay: DELAY_MS } },
  ]
}

/**
 * Yields the regular files under a folder as relative paths in bytes, without following symbolic links. Files that
 * disappear during the scan are skipped. An unreadable folder fails the scan.
 */
async function* listFiles({ folder, mode, skip }: ScanInput): AsyncGenerator<Buffer> {
  const tracked = mode === 'tracked' ? await listTracked(folder) : []
  const paths = tracked.length > 0 ? tracked : walk(folder, mode === 'tracked' ? [...EXCLUDED, 'dist'] : EXCLUDED)
  const skipped = new Set(skip)
  for await (const relative of paths) {
    if (!skipped.has(String(absolutePath(folder, relative.toString()))) && (await isFile(folder, relative)))
      yield relative
  }
}

/** The files that git tracks under the folder. Empty if the folder is not a checkout or git is not installed. */
function listTracked(folder: string): Promise<readonly Buffer[]> {
  const options = { cwd: folder, encoding: 'buffer', maxBuffer: GIT_OUTPUT_BYTES_MAX } as const
  return new Promise((resolve) => {
    execFile('git', ['ls-files', '-z'], options, (error, stdout) => resolve(error === null ? splitAtNul(stdout) : []))
  })
}

/** Latin-1 maps each byte to one character, so a path that is not valid UTF-8 survives. */
const splitAtNul = (bytes: Buffer): readonly Buffer[] =>
  (bytes.toString('latin1').match(/[^\0]+/g) ?? []).map((path) => Buffer.from(path, 'latin1'))

async function* walk(
  root: string,
  excluded: readonly string[],
  subfolder: Buffer | null = null,
): AsyncGenerator<Buffer> {
  const directory = subfolder === null ? root : absolutePath(root, subfolder)
  const folder = await opendir(directory, { encoding: 'buffer' as BufferEncoding }).catch(
    (error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT' && subfolder !== null) return null
      throw error
    },
  )
  if (folder === null) return
  for await (const entry of folder) {
    const name = Buffer.from(entry.name)
    const relative = subfolder === null ? name : Buffer.concat([subfolder, Buffer.from('/'), name])
    if (entry.isDirectory()) {
      if (!excluded.includes(name.toString())) yield* walk(root, excluded, relative)
    } else yield relative
  }
}

async function isFile(folder: string, relative: Buffer): Promise<boolean> {
  try {
    return (await lstat(absolutePath(folder, relative))).isFile()
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return false
    throw error
  }
}
