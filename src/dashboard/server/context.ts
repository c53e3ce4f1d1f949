/** What every route of the data API is given, and who asked. */
import type { Ability } from '../api.ts'
import type { Served } from './client.ts'

/** What somebody may see and do. */
export interface Access {
  readonly name: string | null
  readonly can: ReadonlySet<Ability>
  /** Inputs and outputs. */
  readonly inputs: boolean
  /** Only these; null: all queues. */
  readonly queues: readonly string[] | null
}

/** What a value is a part of when it goes to the page. */
export type ShownPart = 'input' | 'output' | 'progress' | 'metadata' | 'key' | 'failure' | 'log'

export interface Asked {
  readonly served: Served
  readonly access: Access
  /** Of the address, decoded: `{ queue: 'mail', id: '01J…' }`. */
  readonly params: Readonly<Record<string, string>>
  readonly query: URLSearchParams
  /** Of a `POST`; null otherwise. */
  readonly body: Readonly<Record<string, unknown>> | null
  /** What an application wants hidden is hidden here, before it leaves the process. */
  readonly redact: (value: unknown, about: { readonly type: string; readonly part: ShownPart }) => unknown
  /** Tells the application and the log who did what. */
  readonly told: (action: { readonly action: string; readonly subject: string; readonly count?: number }) => void
  /** Where a trace is shown, with `{traceId}` in it. */
  readonly traceUrl: string | null
}

/** Gives what is sent as JSON, with the status 200, or a whole Response, such as a file; refusals are thrown as HoldfastErrors. */
export type Route = (asked: Asked) => Promise<object>

/** By method and path below `api/`, such as `GET jobs/:queue/:id`. */
export type Routes = Readonly<Record<string, Route>>
