/** Rebuilds the body of a request that a framework has already read, from the most exact form that it has retained. */
import type { BodyForm } from '../core/parsed-body.ts'

export interface RebuiltBody {
  readonly content: string | Uint8Array<ArrayBuffer>
  /** Null if the content is the bytes that the client sent. */
  readonly form: BodyForm | null
}

export function rebuildBody(parsed: unknown, rawBody: unknown): RebuiltBody {
  const unparsed = asUnparsed(parsed)
  if (unparsed !== null) return unparsed
  const json = serialize(parsed)
  const raw = asUnparsed(rawBody)
  // Middleware may have changed the parsed body on purpose, for example to set the tenant.
  return raw !== null && parsesTo(raw.content, json) ? raw : { content: json, form: 'parsed' }
}

function asUnparsed(body: unknown): RebuiltBody | null {
  if (typeof body === 'string') return { content: body, form: 'decoded' }
  return ArrayBuffer.isView(body) ? { content: body as Uint8Array<ArrayBuffer>, form: null } : null
}

/** JSON would turn a number that has overflowed into null, which the dashboard could not tell from a real null. */
const serialize = (value: unknown): string =>
  JSON.stringify(value, (_, item) => (item === Infinity || item === -Infinity ? Number.MAX_VALUE : item))

function parsesTo(content: RebuiltBody['content'], json: string): boolean {
  try {
    return serialize(JSON.parse(typeof content === 'string' ? content : new TextDecoder().decode(content))) === json
  } catch {
    return false
  }
}
