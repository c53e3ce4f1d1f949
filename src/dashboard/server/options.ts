/** What an application says when it offers the dashboard, and the one place where that is checked. */

import { invalidArgument } from '../../core/errors.ts'
import { parseFlag, parseText, refuseUnknown } from '../../core/options/config.ts'
import type { Ability } from '../api.ts'
import type { ShownPart } from './context.ts'
import { isPlainPath } from './public-path.ts'

/** `read`: sees all but inputs and outputs. `act`: sees and may do everything. null: nobody who is let in. */
export type DashboardAccess = 'read' | 'act' | null | DashboardPerson

/** Somebody who may do some of it. */
export interface DashboardPerson {
  /** Kept with what they do, such as the pause of a queue. */
  readonly name?: string
  /** What they may do beside looking. Default: nothing. */
  readonly can?: readonly Ability[] | 'all'
  /** They see these queues alone. Default: all. */
  readonly queues?: readonly string[]
  /** @deprecated Use `queues`. */
  readonly lanes?: readonly string[]
  /** Whether they see inputs and outputs. Default: who may do all does. */
  readonly inputs?: boolean
}

/** What somebody did. */
export interface DashboardAction {
  /** Such as `replay` or `pause`. */
  readonly action: string
  /** The job, queue, schedule or topic. */
  readonly subject: string
  /** Of jobs, where there were several. */
  readonly count?: number
  /** As `authorize` called them. */
  readonly by: string | null
}

/** Options of `hf.dashboard`. */
export interface DashboardOptions {
  /** The path that it is mounted at, such as `/admin/jobs`. Default: the root. */
  readonly basePath?: string
  /**
   * The path at which browsers reach the dashboard, such as `/billing/jobs`, if a proxy strips a prefix. Default: the
   * `X-Forwarded-Prefix` header, if any, followed by `basePath`.
   */
  readonly publicPath?: string
  /** Who may see and do what, asked for each request. Without it only this machine is answered, and may do everything. */
  readonly authorize?: (request: Request) => DashboardAccess | Promise<DashboardAccess>
  /** `false`: nobody sees inputs and outputs, whatever `authorize` says. `true`: also who may only look. */
  readonly showInputs?: boolean
  /** Gives what is shown in place of a value, whatever part of a job it is. */
  readonly redact?: (value: unknown, about: { readonly type: string; readonly part: ShownPart }) => unknown
  /** Where a trace is shown, with `{traceId}` in it. */
  readonly traceUrl?: string
  /** What browsers call the server, such as `https://ops.example.com`, where a proxy changes the `Host` header. */
  readonly origin?: string
  /** Told of everything that somebody did. It is logged too. */
  readonly onAction?: (action: DashboardAction) => void
}

const OPTIONS = new Set([
  'basePath',
  'publicPath',
  'authorize',
  'showInputs',
  'redact',
  'traceUrl',
  'origin',
  'onAction',
])
const URL_CHARS = 2_000

export interface DashboardSettings {
  /** Without a slash at its end; empty: the root. */
  readonly basePath: string
  readonly publicPath: string | null
  readonly authorize: NonNullable<DashboardOptions['authorize']> | null
  readonly showInputs: boolean | null
  readonly redact: NonNullable<DashboardOptions['redact']> | null
  readonly traceUrl: string | null
  readonly origin: string | null
  readonly onAction: NonNullable<DashboardOptions['onAction']> | null
}

/** Throws INVALID_ARGUMENT naming the option. */
export function parseDashboardOptions(options: DashboardOptions): DashboardSettings {
  refuseUnknown(options, OPTIONS, 'options')
  const { basePath = '', publicPath, showInputs, traceUrl, origin } = options
  return {
    basePath: parsePath(basePath, 'basePath'),
    publicPath: publicPath === undefined ? null : parsePath(publicPath, 'publicPath'),
    authorize: parseFunction(options.authorize, 'authorize'),
    showInputs: showInputs === undefined ? null : parseFlag(showInputs, 'showInputs'),
    redact: parseFunction(options.redact, 'redact'),
    traceUrl: traceUrl === undefined ? null : parseTraceUrl(traceUrl),
    origin: origin === undefined ? null : parseOrigin(origin),
    onAction: parseFunction(options.onAction, 'onAction'),
  }
}

function parsePath(value: string, field: string): string {
  if (typeof value !== 'string' || !isPlainPath(value))
    throw invalidArgument(field, "expected a path that begins with a slash, such as '/admin/jobs'")
  return value.replace(/\/$/, '')
}

function parseFunction<T>(value: T | undefined, field: string): T | null {
  if (value === undefined) return null
  if (typeof value !== 'function') throw invalidArgument(field, 'expected a function')
  return value
}

function parseTraceUrl(value: string): string {
  const text = parseText(value, 'traceUrl', URL_CHARS)
  if (!text.includes('{traceId}') || !isWeb(text))
    throw invalidArgument(
      'traceUrl',
      "expected an http or https URL with {traceId} in it, such as 'https://traces.example.com/{traceId}'",
    )
  return text
}

function parseOrigin(value: string): string {
  const text = parseText(value, 'origin', URL_CHARS)
  if (!isWeb(text) || new URL(text).origin !== text.replace(/\/$/, ''))
    throw invalidArgument('origin', "expected scheme and host, such as 'https://ops.example.com'")
  return new URL(text).origin
}

const isWeb = (text: string): boolean => URL.canParse(text) && /^https?:$/.test(new URL(text).protocol)
