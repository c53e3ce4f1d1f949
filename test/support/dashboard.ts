/** Routes of the dashboard's data API without HTTP: a client on a memory store, and somebody who asks. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { DashboardHandler, Holdfast } from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import { onTestFinished } from 'vitest'
import { BackendActor } from '#dist/src/actors/kernel/backend-actor.js'
import type { Backend } from '#dist/src/backends/backend.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { connectWith } from '#dist/src/client/client.js'
import { served as servedBy } from '#dist/src/client/dashboard-client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { ABILITIES } from '#dist/src/dashboard/api.js'
import type { Served } from '#dist/src/dashboard/server/client.js'
import type { Access, Asked } from '#dist/src/dashboard/server/context.js'
import { JOB_ROUTES } from '#dist/src/dashboard/server/jobs/job-routes.js'
import { silent } from './silent.ts'

export const EVERYTHING: Access = { name: 'anna', can: new Set(ABILITIES), inputs: true, queues: null }

const PLATFORM = { clock: systemClock, timers: systemTimers, random: systemRandom }

let stores = 0

export interface Board {
  readonly client: Holdfast
  readonly served: Served
  readonly store: Backend
}

/** `name`: of a store that others share. */
export function boardOn(backend: Backend): Board {
  const client = connectWith({ ...PLATFORM, backend, options: { logger: silent } })
  const shown = { clock: systemClock, payloadBytesMax: 2 ** 20, backend: new BackendActor({ ...PLATFORM, backend }) }
  return { client, served: servedBy(client, shown), store: backend }
}

export const board = (name = `board-${++stores}`): Board =>
  boardOn(new MemoryBackend(name, { ...PLATFORM, namespace: 'test', warn: () => {}, openDeadlineMs: 1_000 }))

/** Over HTTP after all, until the test ends. Gives the address. */
export async function serve(handler: DashboardHandler): Promise<string> {
  const server = createServer(toNodeHandler(handler))
  onTestFinished(() => server.close().closeAllConnections())
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

export interface Wish {
  /** `mail/01J…`, where the route names a job. */
  readonly job?: string
  readonly params?: Asked['params']
  readonly query?: Readonly<Record<string, string>>
  readonly body?: Asked['body']
  readonly access?: Partial<Access>
  readonly redact?: Asked['redact']
  readonly told?: Asked['told']
}

/** What a route answers, as a page reads it. */
export async function ask<Reply>(served: Served, route: string, wish: Wish = {}): Promise<Reply> {
  const { job = '', query = {}, body = null, redact = (value: unknown) => value, told = () => {} } = wish
  const [queue = '', id = ''] = job.split('/')
  const answer = JOB_ROUTES[route]
  if (answer === undefined) throw new Error(`no route ${route}`)
  const params = wish.params ?? { queue, id }
  const access = { ...EVERYTHING, ...wish.access }
  const reply = await answer({
    ...{ served, access, params, body, redact, told, traceUrl: null },
    query: new URLSearchParams(query),
  })
  return (reply instanceof Response ? await reply.json() : JSON.parse(JSON.stringify(reply))) as Reply
}
