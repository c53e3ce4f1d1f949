/**
 * Registers a worker with the store, including its settings, host and versions. Also warns if the worker claims from
 * none of the queues that its job definitions use.
 */

import { hostname } from 'node:os'
import {
  type HeartbeatOptions,
  HeartbeatSender,
  SharedIdCheck,
  type WorkerIdentity,
} from '../actors/maintenance/heartbeat.ts'
import { publishAges, publishCounts } from '../actors/maintenance/retention-request.ts'
import type { Heartbeat, PublishedDefinition, PublishedEntity } from '../backends/protocol/index.ts'
import { hookTargets } from '../core/hooks.ts'
import { DEFAULTS } from '../core/options/config.ts'
import type { Warn } from '../core/telemetry.ts'
import { NODE_VERSION, VERSION } from '../core/version.ts'
import type { Handler } from '../definitions/handler.ts'
import { allStates, type ChartSource, eventTypesOf } from '../rules/entities/machine-chart.ts'
import { MACHINE_MESSAGES } from '../rules/entities/machine-state.ts'
import { PACKED_CHARTS_BYTES_MAX, packChart } from '../rules/entities/packed-chart.ts'
import type { WorkerEngine, WorkerSettings } from './engine.ts'

const NAMES_MAX = 10

type HeartbeatHooks = Pick<
  HeartbeatOptions,
  'status' | 'onHeartbeat' | 'sharedIdCheck' | 'sharesBatches' | 'membership' | 'locks' | 'memberFields'
>

export function registerWorker(engine: WorkerEngine, settings: WorkerSettings, hooks: HeartbeatHooks): HeartbeatSender {
  const { id, queues, handlers, leaseMs, typeLeases } = settings
  warnIfNoQueueMatches(settings, engine.warn)
  const shortestLeaseMs = Math.min(leaseMs, ...typeLeases.values())
  // Unlike a claim, a heartbeat lists every type in `types`, because it omits `queueTypes` if that list is too long.
  const handled = { ...handlers.handledBy(), types: handlers.types, ...publishDefinitions(settings, engine.warn) }
  const member = {
    id,
    queues,
    ...handled,
    leaseMs: shortestLeaseMs,
    retentionMs: publishAges(engine.retention, queues),
    ...publishCounts(engine.retention, queues),
  }
  const mayShareId = !settings.isIdGenerated && engine.backend.backend.capabilities.sameHostProcesses
  const sharedIdCheck = mayShareId ? new SharedIdCheck(engine) : null
  const sharesBatches = handlers.values().some(({ batch }) => batch?.byKey === true)
  return registerMember(engine, member, { ...hooks, sharedIdCheck, sharesBatches })
}

/** Returns the heartbeat field with the definitions that other processes need to cancel, recover or send a job. */
export function publishDefinitions({ handlers }: WorkerSettings, warn?: Warn): Pick<Heartbeat, 'definitions'> {
  const definitions = handlers.values().flatMap((handler) => {
    const published = toPublished(handler)
    return published === null ? [] : { ...published, ...handlers.handledBy([handler]).queueTypes?.[0] }
  })
  return definitions.length === 0 ? {} : { definitions: limitCharts(definitions, warn) }
}

/** Omits the charts that would make the heartbeat too large. Their machines still run. */
function limitCharts(definitions: readonly PublishedDefinition[], warn?: Warn): readonly PublishedDefinition[] {
  let bytesLeft = PACKED_CHARTS_BYTES_MAX
  return definitions.map((definition) => {
    const { type, entity } = definition
    const bytes = entity?.chart?.length ?? 0
    if (entity === undefined || bytes <= bytesLeft) {
      bytesLeft -= bytes
      return definition
    }
    const message = `the dashboard cannot draw the machine '${type}': its compressed chart has ${bytes} bytes, and all charts of a worker may have ${PACKED_CHARTS_BYTES_MAX}. Split the machine, or give it its own worker`
    warn?.({ code: 'CHART_TOO_LARGE' }, message)
    return { ...definition, entity: { ...entity, chart: null } }
  })
}

/**
 * Returns null if other processes need nothing from this definition. A crash limit below the default is not published,
 * because the next worker that claims the job applies it.
 */
function toPublished(handler: Handler<unknown>): PublishedDefinition | null {
  const { type, hooks, maxCrashes, retry, retention } = handler.contract
  const entity = toPublishedEntity(handler)
  const allowsMoreCrashes = maxCrashes > DEFAULTS.maxCrashes
  if (hooks === undefined && retention === undefined && !allowsMoreCrashes && entity === null) return null
  const attempts = typeof retry === 'object' && retry !== null && { attempts: retry.attempts }
  return {
    type,
    ...(hooks && { hooks: hookTargets(hooks) }),
    ...(allowsMoreCrashes && { maxCrashes, ...attempts }),
    ...(entity && { entity }),
    ...(retention && { retention }),
  }
}

function toPublishedEntity(handler: Handler<unknown>): PublishedEntity | null {
  if (handler.entity === undefined) return null
  const { job, version, messages, concurrencyKey, idleMs } = handler.entity
  const messageTypes = (handler.kind === 'inline' && handler.messageTypes) || Object.keys(messages ?? {})
  return {
    queue: job.queue,
    version,
    messageTypes,
    hasConcurrencyKey: concurrencyKey !== undefined,
    ...(idleMs !== null && { idleMs }),
    ...toPublishedMachine(handler.entity),
  }
}

/** Uses only the definition, because the handler of a machine may be in another thread. */
function toPublishedMachine(definition: object): Pick<PublishedEntity, 'chart' | 'messageTypes'> | null {
  const chart = (definition as Partial<ChartSource>).toChart?.()
  if (chart?.[0] === undefined) return null
  return { chart: packChart(chart), messageTypes: [MACHINE_MESSAGES.start, ...eventTypesOf(allStates(chart[0].root))] }
}

/** Returns the sender whose heartbeats register a worker or stream consumer. The store lists both as workers. */
export function registerMember(
  { backend, clock, timers, random, warn, attemptCounts, release }: WorkerEngine,
  member: Omit<WorkerIdentity, 'host' | 'pid' | 'nodeVersion' | 'version' | 'release'>,
  hooks: HeartbeatHooks,
): HeartbeatSender {
  const machine = { host: hostname(), pid: process.pid, nodeVersion: NODE_VERSION, version: VERSION }
  const identity = { ...member, ...machine, ...(release !== null && { release }) }
  return new HeartbeatSender({ backend, clock, timers, random, warn, attemptCounts, identity, ...hooks })
}

/**
 * Without this warning, a worker on the wrong queues would stay idle silently. A job definition with the default queue
 * suppresses the warning, because its jobs may get their queue at `enqueue`.
 */
function warnIfNoQueueMatches({ id, queues, handlers }: WorkerSettings, warn: Warn): void {
  const declared = [...new Set(handlers.values().map(({ contract }) => contract.queue))]
  if (declared.some((queue) => queue === DEFAULTS.queue || queues.includes(queue))) return
  const [claimed, expected] = [queues, declared].map((names) => names.slice(0, NAMES_MAX).join(', '))
  const message = `the worker claims from the queues ${claimed}, but its job definitions use ${expected}. Check the worker's queues option`
  warn({ code: 'OTHER_LANES', worker_id: id }, message)
}
