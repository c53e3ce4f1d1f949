/** The interface that every command implements, and helpers that open the store named on the command line. */

import { userInfo } from 'node:os'
import { resolve } from 'node:path'
import { type ConnectOptions, connect, type Holdfast, HoldfastError, isHoldfastError, type JobId } from '../index.ts'
import { type ArgumentRule, defined, nameFlag, type ParsedArguments, textFlag, UsageError } from './input/arguments.ts'
import { findJob } from './input/find-job.ts'
import { loadOption } from './input/user-module.ts'
import type { Output } from './output/output.ts'
import type { ProgressBar } from './output/progress-bar.ts'
import { hasPassword } from './output/text.ts'

/** 0: success. 1: failure. 2: invalid usage or input. 130: `watch` or `move` was interrupted. */
export type ExitCode = 0 | 1 | 2 | 130

export interface CommandContext extends ParsedArguments {
  readonly output: Output
  readonly bar: ProgressBar
  readonly env: NodeJS.ProcessEnv
  /** Writes one line to standard error. */
  readonly warn: (line: string) => void
  /** The logger to pass to `connect`. Null selects the library's default. */
  readonly logger: ConnectOptions['logger'] | null
}

export interface Command extends ArgumentRule {
  readonly name: string
  readonly summary: string
  /** Commands that run handlers log JSON like a service does, even on a terminal. */
  readonly runsHandlers?: boolean
  /** Hides the command from the help text. It is not part of the package and only prints where to find it. */
  readonly isHidden?: boolean
  /** The exit code is 0 unless the command returns another one or throws. */
  run(context: CommandContext): Promise<ExitCode | undefined> | Promise<void>
}

/** Wraps an error thrown while opening the store. The URL or the file is at fault, not the command. */
export class OpenError extends Error {
  override readonly name = 'OpenError'
}

/** Returns `--url`, or else `HOLDFAST_URL`, or else `fallback`. */
export function storeUrl({ flags, env }: CommandContext, fallback?: string): string {
  const fromEnvironment = env.HOLDFAST_URL === '' ? undefined : env.HOLDFAST_URL
  const url = textFlag(flags, 'url') ?? fromEnvironment ?? fallback
  if (url === undefined)
    throw new UsageError('no store specified: pass --url URL or set HOLDFAST_URL, for example sqlite:./jobs.db')
  // A value from an `.env` file can have quotes and a Windows carriage return around it.
  const unquoted = url.trim().replace(/^(["'])(.*)\1$/, '$2')
  return unquoted.replace(/^[a-z+]+:/i, (scheme) => scheme.toLowerCase())
}

/** Makes a SQLite URL require an existing file, so that a mistyped path does not create a new store. */
export function requireExistingFile(url: string): string {
  const isFile = /^sqlite:(?!:memory:)/.test(url)
  if (!isFile || /[?&]mode=/.test(url)) return url
  return `${url}${url.includes('?') ? '&' : '?'}mode=rw`
}

export async function openStore(context: CommandContext, url: string, options: ConnectOptions = {}): Promise<Holdfast> {
  const namespace = nameFlag(context.flags, 'namespace')
  const { logger } = context
  const [codec, blobs] = [await loadOption(context, 'codec'), await loadOption(context, 'blobs')]
  const flagOptions = defined({ namespace, codec, blobs, logger: logger ?? undefined })
  return wrapOpenErrors(context, () => connect(url, { ...options, ...flagOptions }))
}

/** Runs `work`, which opens the store, and wraps its errors in an OpenError. */
export async function wrapOpenErrors<T>(context: CommandContext, work: () => Promise<T>): Promise<T> {
  const opened = await work().catch((cause: unknown) => {
    throw new OpenError('the store could not be opened', { cause })
  })
  if (hasPassword(textFlag(context.flags, 'url') ?? '')) {
    context.warn('a password in --url is visible to other users of this machine; prefer HOLDFAST_URL')
  }
  return opened
}

/** Opens the store, runs `work` and always closes the store afterwards. */
export async function withStore<T>(
  context: CommandContext,
  work: (store: Holdfast) => Promise<T>,
  options: { readonly mayCreate?: boolean; readonly connect?: ConnectOptions } = {},
): Promise<T> {
  const url = storeUrl(context)
  const store = await openStore(context, requireExistingFile(url), options.connect).catch((error: unknown) => {
    if (options.mayCreate !== true || !isMissingFile(error)) throw error
    return createStore(context, url, options.connect)
  })
  try {
    return await work(store)
  } catch (error) {
    throw isHoldfastError(error) && error.code === 'JOB_NOT_FOUND' ? withStoreUrl(error, url) : error
  } finally {
    await store.close()
  }
}

const isMissingFile = (error: unknown): boolean =>
  error instanceof OpenError &&
  isHoldfastError(error.cause) &&
  error.cause.code === 'STORE_UNAVAILABLE' &&
  'path' in error.cause.details

/** Prints the absolute path, because the same relative URL names a different store in another folder. */
async function createStore(context: CommandContext, url: string, options?: ConnectOptions): Promise<Holdfast> {
  const store = await openStore(context, url, options)
  context.warn(`created a new store at ${resolve(url.replace(/^sqlite:|\?.*$/g, ''))}`)
  return store
}

/** Adds the store URL to the message, because a missing job is usually in another store. */
const withStoreUrl = (cause: HoldfastError, url: string): HoldfastError =>
  new HoldfastError(cause.code, `${cause.message} (store: ${url})`, { details: cause.details, cause })

/** Like `withStore`, for a command whose first argument is a job ID. */
export const withJob = <T>(context: CommandContext, work: (store: Holdfast, id: JobId) => Promise<T>): Promise<T> =>
  withStore(context, async (store) => work(store, await findJob(store, context.words[0] ?? '')))

interface Listing<Item> extends Pick<Command, 'name' | 'summary'> {
  readonly load: (store: Holdfast) => Promise<readonly Item[]>
  readonly show: (output: Output, items: readonly Item[]) => void
  /** Tells the user how to create the first item. */
  readonly emptyHint: string
}

/** A command without arguments that prints a list. With `--json`, the list is under the command's name. */
export const listCommand = <Item>({ name, summary, load, show, emptyHint }: Listing<Item>): Command => ({
  name,
  usage: name,
  summary,
  async run(context) {
    const { output } = context
    const items = await withStore(context, load)
    output.result({ [name]: items }, items.length === 0 ? `No ${name}. ${emptyHint}` : () => show(output, items))
  },
})

/**
 * The name of the user who runs the command. It is recorded with actions such as pausing a queue. Returns undefined if
 * the user has no name, which is common in containers.
 */
export function userName(): string | undefined {
  try {
    return userInfo().username || undefined
  } catch {
    return undefined
  }
}
