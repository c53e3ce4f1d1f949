/** Loads the application's own `bullmq` package, and declares the parts of it that versions 5 and 6 share. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Redis } from 'ioredis'
import { HoldfastError } from '../core/errors.ts'

export interface BullRepeatOptions {
  readonly pattern?: string
  readonly every?: number | string
  readonly tz?: string
  readonly utc?: boolean
  readonly limit?: number | string
  /** The number of the run, starting at 1. */
  readonly count?: number
  readonly endDate?: number | string
}

export interface BullJobOptions {
  readonly jobId?: string
  readonly priority?: number
  readonly attempts?: number
  readonly backoff?: number | { readonly type: string; readonly delay?: number; readonly jitter?: number }
  readonly repeat?: BullRepeatOptions
  readonly deduplication?: object
  readonly debounce?: object
}

export interface BullJob {
  readonly id: string
  readonly name?: string
  readonly data: unknown
  readonly opts: BullJobOptions
  /** The current priority, which `changePriority` updates. Early releases of BullMQ 5 do not return it. */
  readonly priority?: number
  readonly attemptsMade: number
  readonly timestamp: number
  readonly parentKey?: string
  readonly repeatJobKey?: string
  readonly failedReason?: string
  readonly stacktrace?: readonly string[] | null
}

/** BullMQ's `QueueGetters`. Unlike `Queue`, it does not write the queue's meta key when it is constructed. */
export interface BullQueue {
  getJob(id: string): Promise<BullJob | undefined>
  getWorkers(): Promise<readonly { readonly addr?: string }[]>
  on(event: 'error', listener: () => void): void
  close(): Promise<void>
}

export interface BullCron {
  next(): { getTime(): number }
  stringify(includeSeconds: boolean): string
}

type ParseCron = (pattern: string, options: { readonly tz: string; readonly currentDate: Date }) => BullCron

export interface BullmqPackage {
  readonly version: string
  readonly QueueGetters: new (name: string, options: { connection: Redis; prefix: string }) => BullQueue
  readonly Redis: typeof Redis
  /** The cron parser that this version of BullMQ uses. */
  readonly parseCron: ParseCron
}

export async function loadBullmq(folder: string): Promise<BullmqPackage> {
  const manifest = resolveFrom(join(folder, 'package.json'), 'bullmq/package.json')
  if (manifest === null) {
    const fix = 'Run the command in the folder of the application that uses BullMQ, or run `npm install bullmq` here'
    throw new HoldfastError('INVALID_ARGUMENT', `cannot find the package bullmq from ${folder}. ${fix}`)
  }
  const load = createRequire(manifest)
  const { version } = load(manifest) as { readonly version: string }
  if (!/^[56]\./.test(version))
    throw new HoldfastError('INVALID_ARGUMENT', `the importer supports bullmq 5 and 6, but found ${version}`)
  const parser = load('cron-parser') as { CronExpressionParser?: { parse: ParseCron }; parseExpression: ParseCron }
  // BullMQ 6 does not require ioredis, so an application that uses another Redis client may not have it.
  const driver = resolveFrom(manifest, 'ioredis') === null ? await import('ioredis') : load('ioredis')
  return {
    version,
    QueueGetters: (load('bullmq') as Pick<BullmqPackage, 'QueueGetters'>).QueueGetters,
    Redis: (driver as { readonly Redis: typeof Redis }).Redis,
    parseCron: (pattern, options) =>
      parser.CronExpressionParser?.parse(pattern, options) ?? parser.parseExpression(pattern, options),
  }
}

function resolveFrom(file: string, request: string): string | null {
  try {
    return createRequire(file).resolve(request)
  } catch {
    return null
  }
}
