/** Changes one key of a named limit in one round trip (see `change-routines.sql`). */
import type { Reply, Request } from '../../../protocol/index.ts'
import { atomically, defer, type Plan, read } from '../../../sql/plan.ts'

/** The transaction sets the timeouts and the isolation level on any connection. COMMIT is sent with the statement. */
export function* changeNamedLimit({ id, ...request }: Request<'limit.change'>): Plan<Reply<'limit.change'>> {
  const rows = [{ id, request: JSON.stringify(request) }]
  const changed = yield* atomically(() => defer(read<{ reply: string }>('named_limit_change', rows)))
  const [{ reply }] = (yield* changed) as [{ reply: string }]
  return JSON.parse(reply) as Reply<'limit.change'>
}
