/** The routes for entities. A key is never a path segment, because browsers and proxies would rewrite one like `..`. */

import type { EntityAddress, EntityKind } from '../../../backends/protocol/index.ts'
import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import { LIMITS, parseFlag, refuseUnknown, show } from '../../../core/options/config.ts'
import { reviveEdited } from '../../../core/values/json-value.ts'
import { parseEntityKey, parseUnreservedName } from '../../../definitions/entity.ts'
import type { EntityDetail, EntityKeys, EntityKinds, EntityRecord, SentMessage } from '../../entity-api.ts'
import type { StepValue } from '../../job-api.ts'
import type { Route, RouteContext, Routes } from '../context.ts'
import { parseRequestId, type RequestDeduplicator } from '../idempotent-requests.ts'
import { canView, intParam, isInternalQueue, requireAbility } from '../jobs/job-access.ts'
import { requireInputs, valueReply } from '../jobs/job-detail.ts'
import { redactFailure, redactKey, redactRecord, toJobRow } from '../jobs/job-view.ts'
import { sharedPage } from '../shared-pages.ts'
import { machineInstance, machineOverview } from './machine-view.ts'

const PAGE_SIZE = { min: 1, max: 200, fallback: 50 }
/** Limits the reads of a request that finds only redacted keys. */
const READS_MAX = 5
/** Limits a search for instances. It counts visible keys, so that the cursor does not reveal the redacted ones. */
const SEARCH_KEYS_MAX = 10_000
const SEARCH_READS_MAX = 40
const STATUSES = ['active', 'done', 'error', 'stopped']
const SEND_FIELDS = new Set(['requestId', 'key', 'type', 'input', 'force'])
const DELETE_FIELDS = new Set(['requestId', 'key', 'erase'])

type Write = (ctx: RouteContext, address: EntityAddress, idempotencyKey: string) => Promise<SentMessage>

export const entityRoutes = (requests: RequestDeduplicator): Routes => ({
  'GET entities': listKinds,
  'GET entities/:queue/:name': listKeys,
  'GET entities/:queue/:name/machine': async (ctx) => machineOverview(ctx.source, requireVisibleKind(ctx)),
  'GET entities/:queue/:name/entity': showEntity,
  'GET entities/:queue/:name/state': showState,
  'POST entities/:queue/:name/send': writeRoute(requests, 'send', sendMessage),
  'POST entities/:queue/:name/delete': writeRoute(requests, 'delete-entity', deleteEntity),
})

function requireVisibleKind({ params: { queue = '', name = '' }, access }: RouteContext): EntityKind {
  // A job in the operations queue would run a bulk operation without the permission for it.
  if (canView(access, queue) && !isInternalQueue(queue)) return { queue, name }
  throw new HoldfastError('FORBIDDEN', 'you do not have access to the entities of this queue')
}

const requireAddress = (ctx: RouteContext): EntityAddress => ({
  ...requireVisibleKind(ctx),
  key: parseEntityKey(ctx.body === null ? ctx.query.get('key') : ctx.body.key),
})

async function listKinds({ source, access }: RouteContext): Promise<EntityKinds> {
  const kinds = await sharedPage(source, 'entity kinds', () => source.entityAdmin.kinds())
  return { nowMs: source.now(), kinds: kinds.filter(({ queue }) => canView(access, queue)) }
}

/** Returns null if the request has no filter. */
function parseMachineFilter(query: URLSearchParams): ((record: EntityRecord) => boolean) | null {
  const [state, status] = [query.get('state'), query.get('status')]
  if (status && !STATUSES.includes(status))
    throw invalidArgument('status', `expected one of ${STATUSES.join(', ')}; got ${show(status)}`)
  if (!state && !status) return null
  return ({ machine }) =>
    (!state || machine?.states.includes(state) === true) && (!status || machine?.status === status)
}

/** Omits redacted keys. If they were only masked, prefixes and cursors would reveal them one character at a time. */
async function listKeys(ctx: RouteContext): Promise<EntityKeys> {
  const { source, query, redact } = ctx
  const kind = requireVisibleKind(ctx)
  const limit = intParam(query, 'limit', PAGE_SIZE)
  const prefix = query.get('prefix') ?? ''
  let cursor = query.get('cursor') || null
  const isSearch = prefix !== '' || cursor !== null
  const visible: EntityRecord[] = []
  const filter = parseMachineFilter(query)
  let matching: readonly EntityRecord[] = []
  let scanned = 0
  for (let reads = 0; reads < (filter ? SEARCH_READS_MAX : READS_MAX) && matching.length <= limit; reads += 1) {
    const page = await source.entityAdmin.list(kind, {
      prefix,
      cursor,
      limit: reads === 0 ? limit + 1 : LIMITS.listLimit,
    })
    visible.push(...page.entities.filter(({ key }) => redactKey(key, kind.name, redact) === key))
    matching = filter ? visible.slice(0, SEARCH_KEYS_MAX).filter(filter) : visible
    scanned += page.entities.length
    cursor = page.cursor
    if (cursor === null || visible.length > SEARCH_KEYS_MAX) break
  }
  const entities = matching.slice(0, limit)
  const isCutShort = (cursor !== null || visible.length > SEARCH_KEYS_MAX) && matching.length <= limit
  const last = isCutShort ? visible.slice(0, SEARCH_KEYS_MAX).at(-1) : matching[limit] && entities.at(-1)
  return {
    nowMs: source.now(),
    entities,
    cursor: last?.key ?? null,
    searched: last === undefined ? visible.length : visible.indexOf(last) + 1,
    // A search does not report the keys that it skipped, because that would confirm a guessed prefix.
    hasHiddenKeys: (isCutShort && visible.length <= limit) || (!isSearch && scanned > visible.length),
  }
}

async function showEntity(ctx: RouteContext): Promise<EntityDetail> {
  const { source, redact } = ctx
  const address = requireAddress(ctx)
  const { state, pending, mismatch, ...entity } = await source.entityAdmin.get(address)
  return {
    ...entity,
    pending: pending.map((job) => toJobRow(redactRecord(job, redact))),
    mismatch: mismatch && redactFailure({ code: 'ENTITY_MISMATCH', message: mismatch }, address.name, redact).message,
    hasState: state !== undefined,
    machine: await machineInstance(ctx, address, entity.record, state),
    nowMs: source.now(),
  }
}

async function showState(ctx: RouteContext): Promise<StepValue | Response> {
  requireInputs(ctx)
  const address = requireAddress(ctx)
  const { state } = await ctx.source.entityAdmin.get(address)
  return valueReply(ctx, state, { type: address.name, part: 'input', fileName: 'state' })
}

/** The idempotency key lets the store deduplicate the request across processes. */
function writeRoute(requests: RequestDeduplicator, action: string, write: Write): Route {
  return async (ctx) => {
    requireAbility(ctx, 'send')
    const address = requireAddress(ctx)
    const subject = `${address.queue}/${address.name}/${address.key}`
    const sent = await requests.once(ctx, [action, subject], async () => {
      const message = await write(ctx, address, `${action} ${parseRequestId(ctx)}`)
      ctx.audit({ action, subject })
      return message
    })
    return { nowMs: ctx.source.now(), ...sent }
  }
}

const sendMessage: Write = ({ source, body }, address, idempotencyKey) => {
  refuseUnknown(body, SEND_FIELDS, 'body')
  return source.entityAdmin.send(address, {
    type: parseUnreservedName(body?.type, 'type'),
    input: reviveEdited(body?.input ?? null, undefined, undefined),
    force: parseFlag(body?.force, 'force'),
    idempotencyKey,
  })
}

const deleteEntity: Write = (ctx, address, idempotencyKey) => {
  requireAbility(ctx, 'remove')
  refuseUnknown(ctx.body, DELETE_FIELDS, 'body')
  return ctx.source.entityAdmin.delete(address, { idempotencyKey, erase: parseFlag(ctx.body?.erase, 'erase') })
}
