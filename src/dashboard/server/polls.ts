/**
 * Keeps the polling of open pages within the client's read budget. A page marks each request that repeats an earlier one, and
 * the response tells it how long to pause. A request that a user or a script makes is never delayed.
 */

import type { Route, Routes } from '../../admin/context.ts'

/** These routes read only shared queries, which charge the budget themselves. All other routes are charged here. */
const CACHED_ROUTES = new Set([
  'GET session',
  'GET overview',
  'GET queues',
  'GET queues/:queue/keys',
  'GET workers',
  'GET types',
  'GET types/:type',
  'GET causes',
  'GET streams',
])
/** A job's page sends the most requests in a row. */
const ROUND_TRIPS = 8

const paced =
  (route: Route): Route =>
  async (ctx) => {
    const { source, headers } = ctx
    if (!headers?.has('x-holdfast-poll')) return route(ctx)
    const [budget, startedAt] = [source.readBudget, source.now()]
    const reply = await budget.spend(() => route(ctx), ROUND_TRIPS)
    const pauseMs = budget.pauseAfter(source.now() - startedAt)
    return pauseMs === 0 || reply instanceof Response ? reply : { ...reply, pauseMs }
  }

export const withPacedPolls = (routes: Routes): Routes =>
  Object.fromEntries(
    Object.entries(routes).map(([name, route]) => [
      name,
      name.startsWith('GET ') && !CACHED_ROUTES.has(name) ? paced(route) : route,
    ]),
  )
