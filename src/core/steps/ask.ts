/**
 * `ctx.ask` runs the message to an entity as a sub-job. The entity's definition builds that job, so that a handler
 * thread loads the code for entities only if its module defines one.
 */
import { HoldfastError, invalidArgument, isHoldfastError } from '../errors.ts'
import { show } from '../options/config.ts'
import { Awaited, outcomeOf } from './awaited.ts'
import { misuse } from './misuse.ts'

/** The key of the method that every entity definition has. It takes a key, a type and a message. */
export const PREPARE_ASK = Symbol.for('holdfast.prepareAsk')

export interface PreparedAsk {
  readonly job: unknown
  readonly input: unknown
  /** Null if the entity lists no classes. */
  readonly restoreReply: ((reply: unknown) => unknown) | null
}

type AskArguments = readonly [name: string, entity: unknown, key: unknown, type: unknown, message: unknown]

export function ask(args: AskArguments, invoke: (job: unknown, input: unknown) => Promise<unknown>): Promise<unknown> {
  const { job, input, restoreReply } = prepare(args)
  const reply = invoke(job, input)
  if (restoreReply === null) return reply
  return Awaited.of(outcomeOf(reply).then(restoreReply), (interest, isNew) => Awaited.relay(reply, interest, isNew))
}

function prepare([name, entity, ...message]: AskArguments): PreparedAsk {
  try {
    if (typeof name !== 'string')
      throw invalidArgument('name', 'expected a step name first: ctx.ask(name, entity, key, type, message)')
    if (PREPARE_ASK in Object(entity)) return Object(entity)[PREPARE_ASK](...message)
    throw invalidArgument('entity', `expected an entity definition from defineEntity(); got ${show(entity)}`)
  } catch (error) {
    throw isHoldfastError(error) ? misuse('ask', name, error) : error
  }
}

export const askCycleError = (entity: string): HoldfastError =>
  new HoldfastError(
    'ASK_CYCLE',
    `the entity '${entity}' cannot reply, because its current message for this key is this job or waits for it. Use ctx.send in one direction`,
    { details: { entity } },
  )
