/**
 * The adapter for Drizzle transactions. It writes through the underlying driver's transaction in the Drizzle session.
 */
import { type CallerTransaction, memberOf, refuse } from './caller-transaction.ts'

/** `adaptClient` adapts the drivers that Drizzle can run on. */
export function adaptDrizzle(
  value: unknown,
  adaptClient: (client: unknown) => CallerTransaction | null,
): CallerTransaction | null {
  const session = memberOf(value, 'session')
  if (memberOf(value, 'dialect') === undefined || memberOf(value, '_') === undefined || session === undefined)
    return null
  const adapted = adaptClient(memberOf(session, 'client'))
  if (adapted === null) throw refuse('unsupported Drizzle driver; use pg, postgres or better-sqlite3')
  return adapted
}
