/** Builds the `redact` function of one user, from the application's function and the user's permissions. */
import type { Failure } from '../../core/job.ts'
import type { HookInput } from '../../definitions/failure-hooks.ts'
import type { Access, Redact, ValueOrigin } from '../context.ts'
import { HIDDEN, HIDDEN_FAILURE, isCausedByHiddenJob, isHiddenId, isHiddenJob } from './hidden-jobs.ts'
import { withOriginsIn } from './url-origins.ts'

/** `rules` is the application's function, or null if it has none. */
export function redactorOf(access: Pick<Access, 'queues' | 'inputs'>, rules: Redact | null): Redact {
  const redact = (value: unknown, { type, part, hookOf }: ValueOrigin): unknown => {
    if (hookOf !== undefined && isHiddenJob(access, hookOf.id)) return HIDDEN
    // A hook's record lacks the type of the failed job, so the rules cannot decide about the values that it inherits.
    if (hookOf !== undefined && rules !== null && part !== 'input') return HIDDEN
    if (part === 'failure' && isFailure(value) && isCausedByHiddenJob(access, value))
      return { code: value.code, message: HIDDEN_FAILURE }
    const own = part === 'input' && isHookInput(value) ? redactCopies(value) : value
    const shown = rules === null || own === HIDDEN ? own : rules(own, { type, part })
    return access.inputs || (part !== 'failure' && part !== 'log') ? shown : withOriginsIn(shown)
  }
  const redactCopies = (copy: HookInput): unknown => {
    const { id, type, entity } = copy
    if (isHiddenId(access, id)) return HIDDEN
    const changed = (['input', 'metadata', 'failure'] as const)
      .filter((part) => copy[part] != null)
      .map((part) => [part, redact(copy[part], { type, part })] as const)
      .filter(([part, shown]) => shown !== copy[part])
    const key = entity?.key === undefined ? undefined : redact(entity.key, { type, part: 'key' })
    if (changed.length === 0 && key === entity?.key) return copy
    return { ...copy, ...Object.fromEntries(changed), ...(entity && { entity: { ...entity, key } }) }
  }
  return Object.assign(redact, { forUser: (other: typeof access) => redactorOf(other, rules) })
}

const isFailure = (value: unknown): value is Failure => typeof Object(value).message === 'string'

/** The shape also identifies a copy that a hook has passed on to another job. */
function isHookInput(value: unknown): value is HookInput {
  const { id, type, failure } = Object(value)
  return typeof id === 'string' && typeof type === 'string' && isFailure(failure) && 'metadata' in Object(value)
}
