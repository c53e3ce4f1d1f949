/**
 * Every route of the data API runs behind this guard. It gives the route the user's `redact` function, and removes
 * whatever still refers to a hidden queue from the reply or the refusal. A new field or route is thus covered by default.
 */
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import { isPlainObject } from '../../core/values/type-checks.ts'
import type { Access, Route } from '../context.ts'
import { canView } from '../jobs/job-access.ts'
import { containsHiddenId, HIDDEN, isHiddenId, namesHiddenJob } from './hidden-jobs.ts'
import { redactorOf } from './redactor.ts'
import { withOriginsOnly } from './url-origins.ts'

/** These fields hold the values of a visible job, which have passed through `redact`, or repeat the request. */
const USER_DATA = new Set([
  ...['input', 'output', 'value', 'preview', 'progress', 'metadata', 'meta', 'label', 'lines', 'filter', 'cursor'],
  ...['key', 'keys', 'fullKeys', 'idempotencyKey', 'concurrencyKey', 'sequence', 'limitKey'],
])
/** The application chooses the names of steps and signals, which can look like a job's id, as in `upload/<ULID>`. */
const NAMES = new Set([
  ...['name', 'names', 'step', 'signal', 'signals', 'openCalls', 'invoking', 'lastSteps'],
  ...['passedFailures', 'afterFailure', 'withdrawn'],
])
/** A URL in another field is a name, which must stay whole for links and actions. */
const PROSE = new Set(['text', 'message', 'summary', 'suggestedAction', 'failure', 'error', 'errors'])
/** These fields are null if they have no value. All others are absent. */
const NULLABLE = new Set(['replayOf', 'last', 'sample', 'id', 'jobId'])

const HIDDEN_REFUSAL = 'a job in a queue that you cannot see prevents this. Ask a user who can see all queues'
const HIDDEN_HOOK_REFUSAL =
  "the job has triggered a failure hook in a queue that you cannot see, which may have undone its work. Set afterHook to 'resume' if it has not, or to 'restart' once the hook has completed"

export const guarded =
  (route: Route): Route =>
  async (ctx) => {
    const { access } = ctx
    try {
      const reply = await route({ ...ctx, redact: redactorOf(access, ctx.isRedacting ? ctx.redact : null) })
      return reply instanceof Response || (access.queues === null && access.inputs) ? reply : showFields(reply, access)
    } catch (error) {
      throw isHoldfastError(error) ? showRefusal(error, access) : error
    }
  }

function showRefusal(error: HoldfastError, access: Access): HoldfastError {
  if (access.queues === null && access.inputs) return error
  const { code, message, details } = error
  const shownDetails = { ...showFields(details, access) }
  if (isHiddenId(access, details.hookJobId))
    return new HoldfastError(code, HIDDEN_HOOK_REFUSAL, { details: shownDetails })
  const text = containsHiddenId(access, message) ? HIDDEN_REFUSAL : message
  return new HoldfastError(code, access.inputs ? text : withOriginsOnly(text), { details: shownDetails, cause: error })
}

export function showFields(value: object, access: Access): object {
  const entries = Object.entries(value).flatMap(([field, item]) => {
    if (USER_DATA.has(field) || isOwnName(value, field, item)) return [[field, item]]
    if (isAboutHidden(item, access)) return NULLABLE.has(field) ? [[field, null]] : []
    if (field === 'message' && isBulkError(value) && containsHiddenId(access, String(item)))
      return [[field, HIDDEN_REFUSAL]]
    return [[field, show(item, field, access)]]
  })
  return Object.fromEntries(entries)
}

const isOwnName = (owner: object, field: string, item: unknown): boolean =>
  (field === 'id' && isSchedule(owner)) || (NAMES.has(field) && [item].flat().every((it) => typeof it === 'string'))

/** The application also chooses the id of a schedule. */
const isSchedule = (value: object): boolean => 'catchUp' in value && 'queue' in value

/** The refusal for one job of an operation. */
const isBulkError = (value: object): boolean => 'id' in value && 'code' in value

function show(value: unknown, field: string, access: Access): unknown {
  if (typeof value === 'string') {
    if (namesHiddenJob(access, value)) return HIDDEN
    return access.inputs || !PROSE.has(field) ? value : withOriginsOnly(value)
  }
  if (Array.isArray(value))
    return value.filter((item) => !isAboutHidden(item, access)).map((item) => show(item, field, access))
  return typeof value === 'object' && value !== null && isPlainObject(value) ? showFields(value, access) : value
}

/** True for the id of a hidden job, and for an object that has such an id or belongs to a hidden queue. */
function isAboutHidden(value: unknown, access: Access): boolean {
  if (access.queues === null) return false
  if (typeof value !== 'object' || value === null) return isHiddenId(access, value)
  const { id, jobId, queue, topic, stream } = value as Readonly<Record<string, unknown>>
  return (
    (!isSchedule(value) && [id, jobId].some((each) => isHiddenId(access, each))) ||
    [queue, topic, stream].some((name) => typeof name === 'string' && !canView(access, name))
  )
}
