/** What a command is, and what it is given to run: its arguments, its output and the store that its URL names. */
import { resolve } from 'node:path'
import { type ConnectOptions, connect, type Holdfast, HoldfastError, isHoldfastError, type JobId } from '../index.ts'
import { type ArgumentRule, nameFlag, type ParsedArguments, textFlag, UsageError } from './input/arguments.ts'
import { findJob } from './input/find-job.ts'
import type { Output } from './output/output.ts'
import type { ProgressBar } from './output/progress-bar.ts'
import { hasPassword } from './output/text.ts'

/** 0 done, 1 failed, 2 bad usage or input. */
export type ExitCode = 0 | 1 | 2

export interface CommandContext extends ParsedArguments {
  readonly output: Output
  readonly bar: ProgressBar
  readonly env: NodeJS.ProcessEnv
  /** One line on standard error. */
  readonly warn: (line: string) => void
  /** For the store; null: the library's own. */
  readonly logger: ConnectOptions['logger'] | null
}

export interface Command extends ArgumentRule {
  readonly name: string
  readonly summary: string
  /** It logs as services do, also at a terminal. */
  readonly runsHandlers?: boolean
  /** The package cannot run it, and only says where it is; people are not shown it. */
  readonly isElsewhere?: boolean
  run(context: CommandContext): Promise<ExitCode>
}

/** An error that came up while the store was being opened: the URL or the file is at fault, not the command. */
export class OpenError extends Error {
  override readonly name = 'OpenError'
}

/** `--url`, else `HOLDFAST_URL`, else `fallback`. */
export function storeUrl({ flags, env }: CommandContext, fallback?: string): string {
  const fromEnvironment = env.HOLDFAST_URL === '' ? undefined : env.HOLDFAST_URL
  const url = textFlag(flags, 'url') ?? fromEnvironment ?? fallback
  if (url === undefined) throw new UsageError('no store: give --url URL or set HOLDFAST_URL, such as sqlite:./jobs.db')
  // An `.env` file leaves quotes and the CR of Windows around it.
  const bare = url.trim().replace(/^(["'])(.*)\1$/, '$2')
  return bare.replace(/^[a-z+]+:/i, (scheme) => scheme.toLowerCase())
}

/** A command that only looks or changes must not make a new store out of a mistyped path. */
export function existingOnly(url: string): string {
  const isFile = /^sqlite:(?!:memory:)/.test(url)
  if (!isFile || /[?&]mode=/.test(url)) return url
  return `${url}${url.includes('?') ? '&' : '?'}mode=rw`
}

export async function openStore(context: CommandContext, url: string, options: ConnectOptions = {}): Promise<Holdfast> {
  const namespace = nameFlag(context.flags, 'namespace')
  const { logger } = context
  const chosen = { ...(namespace === undefined ? {} : { namespace }), ...(logger ? { logger } : {}) }
  return opening(context, () => connect(url, { ...options, ...chosen }))
}

/** What opens the store of the URL; what goes wrong then is an OpenError. */
export async function opening<T>(context: CommandContext, work: () => Promise<T>): Promise<T> {
  let opened: T
  try {
    opened = await work()
  } catch (cause) {
    throw new OpenError('the store could not be opened', { cause })
  }
  if (hasPassword(textFlag(context.flags, 'url') ?? '')) {
    context.warn('a password in --url is visible to other users of this machine; prefer HOLDFAST_URL')
  }
  return opened
}

/** Opens the store, runs `work` on it and closes it again, come what may. */
export async function withStore<T>(
  context: CommandContext,
  work: (store: Holdfast) => Promise<T>,
  options: { readonly mayCreate?: boolean } = {},
): Promise<T> {
  const url = storeUrl(context)
  const store = await openExisting(context, url).catch((error: unknown) => {
    if (options.mayCreate !== true || !isMissingFile(error)) throw error
    return makeStore(context, url)
  })
  try {
    return await work(store)
  } catch (error) {
    throw isHoldfastError(error) && error.code === 'JOB_NOT_FOUND' ? withPlace(error, url) : error
  } finally {
    await store.close()
  }
}

const openExisting = (context: CommandContext, url: string): Promise<Holdfast> => openStore(context, existingOnly(url))

const isMissingFile = (error: unknown): boolean =>
  error instanceof OpenError &&
  isHoldfastError(error.cause) &&
  error.cause.code === 'STORE_UNAVAILABLE' &&
  'path' in error.cause.details

/** Said, since in another folder the same URL is another store, which no worker looks at. */
async function makeStore(context: CommandContext, url: string): Promise<Holdfast> {
  const store = await openStore(context, url)
  context.warn(`this made a new store, ${resolve(url.replace(/^sqlite:|\?.*$/g, ''))}`)
  return store
}

/** Most often the job is somewhere else. */
const withPlace = (cause: HoldfastError, url: string): HoldfastError =>
  new HoldfastError(cause.code, `${cause.message} of ${url}`, { details: cause.details, cause })

/** The same for a command whose first word says which job. */
export const withJob = <T>(context: CommandContext, work: (store: Holdfast, id: JobId) => Promise<T>): Promise<T> =>
  withStore(context, async (store) => work(store, await findJob(store, context.words[0] ?? '')))
