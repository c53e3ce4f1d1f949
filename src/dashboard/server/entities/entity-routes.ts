/** The routes for entities. A key is never a path segment, because browsers and proxies would rewrite one like `..`. */
import type { EntityAddress, EntityKind } from '../../../backends/protocol/index.ts'
import { HoldfastError } from '../../../core/errors.ts'
import { LIMITS, parseFlag, refuseUnknown } from '../../../core/options/config.ts'
import { reviveEdited } from '../../../core/values/json-value.ts'
import { parseEntityKey, parseUnreservedName } from '../../../definitions/entity.ts'
import type { EntityDetail, EntityKeys, EntityKinds, EntityRecord, SentMessage } from '../../entity-api.ts'
import type { StepValue } from '../../job-api.ts'
import type { Route, RouteContext, Routes } from '../context.ts'
import { parseRequestId, type RequestDeduplicator } from '../idempotent-requests.ts'
import { canView, intParam, isInternalQueue, requireAbility } from '../jobs/job-access.ts'
import { requireInputs, valueReply } from '../jobs/job-detail.ts'
import { redactKey, redactRecord, toJobRow } from '../jobs/job-view.ts'
import { sharedPage } from '../shared-pages.ts'

const PAGE_SIZE = { min: 1, max: 200, fallback: 50 }
/** Limits the reads of a request that finds only redacted keys. */
const READS_MAX = 5
const SEND_FIELDS = new Set(['requestId', 'key', 'type', 'input', 'force'])
const DELETE_FIELDS = new Set(['requestId', 'key'])

type Write = (ctx: RouteContext, address: EntityAddress, idempotencyKey: string) => Promise<SentMessage>

export const entityRoutes = (requests: RequestDeduplicator): Routes => ({
  'GET entities': listKinds,
  'GET entities/:queue/:name': listKeys,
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

/** Omits redacted keys. If they were only masked, prefixes and cursors would reveal them one character at a time. */
async function listKeys(ctx: RouteContext): Promise<EntityKeys> {
  const { source, query, redact } = ctx
  const kind = requireVisibleKind(ctx)
  const limit = intParam(query, 'limit', PAGE_SIZE)
  const prefix = query.get('prefix') ?? ''
  let cursor = query.get('cursor') || null
  const isSearch = prefix !== '' || cursor !== null
  const visible: EntityRecord[] = []
  let scanned = 0
  for (let reads = 0; reads < READS_MAX && visible.length <= limit; reads += 1) {
    const page = await source.entityAdmin.list(kind, {
      prefix,
      cursor,
      limit: reads === 0 ? limit + 1 : LIMITS.listLimit,
    })
    visible.push(...page.entities.filter(({ key }) => redactKey(key, kind.name, redact) === key))
    scanned += page.entities.length
    cursor = page.cursor
    if (cursor === null) break
  }
  const entities = visible.slice(0, limit)
  const isCutShort = cursor !== null && visible.length <= limit
  return {
    nowMs: source.now(),
    entities,
    cursor: isCutShort || visible.length > limit ? (entities.at(-1)?.key ?? null) : null,
    // A search does not report the keys that it skipped, because that would confirm a guessed prefix.
    hasHiddenKeys: isCutShort || (!isSearch && scanned > visible.length),
  }
}

async function showEntity(ctx: RouteContext): Promise<EntityDetail> {
  const { source, redact } = ctx
  const { state, pending, ...entity } = await source.entityAdmin.get(requireAddress(ctx))
  const rows = pending.map((job) => toJobRow(redactRecord(job, redact)))
  return { nowMs: source.now(), ...entity, pending: rows, hasState: state !== undefined }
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
  return ctx.source.entityAdmin.delete(address, { idempotencyKey })
}
