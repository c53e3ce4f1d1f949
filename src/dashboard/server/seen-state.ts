/**
 * Keeps a write from replacing a change that its user has not seen. The body's `seen` has the values that the user saw.
 * The check and the write are separate store calls, so a change within that moment is not detected.
 */
import { isDeepStrictEqual } from 'node:util'
import type { RouteContext } from '../../admin/context.ts'
import { showFields } from '../../admin/visibility/guard.ts'
import { HoldfastError } from '../../core/errors.ts'
import { refuseUnknown } from '../../core/options/config.ts'

/** Timed pauses end by themselves, and a write loses nothing if the pause has ended. */
const PAUSE_FIELDS = ['pause', 'pausedUntil']

/** Throws INVALID_STATE, with the stored values as `details.current`, if one of them differs from `seen`. */
export async function requireSeen<State extends object>(
  { body, access }: RouteContext,
  fields: readonly (keyof State & string)[],
  read: () => Promise<State | undefined>,
): Promise<void> {
  if (body?.seen === undefined) return
  refuseUnknown(body.seen, new Set(fields), 'seen')
  const [seen, state] = [body.seen as Readonly<Record<string, unknown>>, await read()]
  const current = fields.filter((name) => name in seen).map((name) => [name, state?.[name] ?? null] as const)
  // The user can send back only what the guard has shown, which may lack a reason that names a hidden job.
  const shown = new Map(Object.entries(showFields(Object.fromEntries(current), access)))
  const changed = current
    .filter(([name, value]) => !(value === null && PAUSE_FIELDS.includes(name)))
    .filter(([name]) => !isDeepStrictEqual(JSON.parse(JSON.stringify(shown.get(name) ?? null)), seen[name]))
  if (changed.length === 0) return
  const names = changed.map(([name]) => name).join(', ')
  const message = `nothing was changed, because the stored ${names} differs from seen. Check details.current, and send it as seen to replace it`
  throw new HoldfastError('INVALID_STATE', message, { details: { current: Object.fromEntries(current) } })
}
