/** `durableModel`, which wraps a language model of the AI SDK. */

import { invalidArgument } from '../../core/errors.ts'
import { parseFlag, parseShortText, refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { AgentRun } from './agent-run.ts'
import { checkArguments } from './errors.ts'
import { ModelCall, type ModelSettings } from './model-call.ts'
import { limitModelCalls, type ModelLimitOptions } from './model-limit.ts'
import { streamDurably } from './model-stream.ts'
import type { CallOptions, GenerateResult, Model, Part } from './sdk.ts'

const OPTIONS = new Set(['name', 'emit', 'limit', 'key', 'estimate', 'otherLimits'])
const NAME_BYTES_MAX = 150

/** Options of `durableModel()`. */
export interface DurableModelOptions extends ModelLimitOptions {
  /**
   * Identifies the calls in later runs of the job, and starts their step names. At most 150 bytes. By default, a call
   * is identified by its last user message and by the tool call that it follows. Concurrent calls need names if they
   * have the same user message, or if one branch spends more than 5 s outside steps before its call.
   */
  readonly name?: string | Unset
  /** Set to false to keep the answers out of the job's live output, and so out of the chat. Default true. */
  readonly emit?: boolean | Unset
}

/**
 * Wraps a language model so that each call is a step, and its answer is the job's live output. A finished call is not
 * repeated. A failed stream fails the attempt even though `streamText` does not throw. A final error ends the job,
 * and a 429 with `Retry-After` becomes `RateLimited`.
 */
export function durableModel<LanguageModel extends string | { readonly specificationVersion: string }>(
  ctx: JobContext<unknown>,
  model: LanguageModel,
  options: DurableModelOptions = {},
): Exclude<LanguageModel, string> {
  const settings = checkArguments(() => parseSettings(ctx, model, options))
  settings.run.hasModel = true
  const overrides = {
    get specificationVersion(): string {
      settings.run.modelUse ??= 'inspected'
      return settings.model.specificationVersion
    },
    doGenerate: (request: CallOptions) =>
      afterDecision(settings, request, false, () => generateDurably(settings, request)),
    doStream: (request: CallOptions) =>
      afterDecision(settings, request, true, () => streamDurably(settings, restrictTools(settings, request))),
  }
  const get = (_: object, key: string | symbol): unknown =>
    Reflect.get(Object.hasOwn(overrides, key) ? overrides : settings.model, key)
  return new Proxy(overrides, { get, has: (_, key) => key in settings.model }) as Exclude<LanguageModel, string>
}

const EMPTY_ANSWER = {
  finishReason: { unified: 'stop' },
  usage: { inputTokens: { total: 0 }, outputTokens: { total: 0 } },
}

/**
 * The SDK cannot run an approved tool without calling the model afterwards. While the chat waits for its page, that call
 * gets an empty answer. `prepareStep` or a middleware may have changed the end of its prompt.
 */
async function afterDecision(
  { run }: ModelSettings,
  { prompt, tools }: CallOptions,
  isStream: boolean,
  ask: () => Promise<object>,
): Promise<object> {
  const decided = run.scope.key === null ? run.chat?.decided : undefined
  const endsWithResult = prompt.at(-1)?.role === 'tool'
  const follows = tools?.length ? endsWithResult || decided?.outcome !== undefined : endsWithResult && isStream
  if (decided === undefined || !follows || !(await decided.skipsModel())) return await ask()
  run.modelUse = 'called'
  if (decided.needsAnswer) throw new Error('the SDK has refused an approved call, so another job asks the model')
  if (!isStream) return { ...EMPTY_ANSWER, content: [], warnings: [] }
  return { stream: ReadableStream.from([{ type: 'finish', ...EMPTY_ANSWER }]) }
}

const restrictTools = ({ run, emits }: ModelSettings, request: CallOptions): CallOptions =>
  run.chat !== null && emits && run.scope.key === null ? run.chat.contexts.restrict(request) : request

function parseSettings(ctx: JobContext<unknown>, model: unknown, options: DurableModelOptions): ModelSettings {
  const run = AgentRun.of(ctx)
  const { specificationVersion, doStream } = Object(model)
  if (typeof doStream !== 'function')
    throw invalidArgument(
      'model',
      `expected a language model object; got ${show(model)}. For a model id, pass gateway(id)`,
    )
  if (specificationVersion !== 'v3' && specificationVersion !== 'v4')
    throw invalidArgument(
      'model',
      `expected the specification v3 or v4; got ${show(specificationVersion)}. Use a provider for AI SDK 6 or 7`,
    )
  refuseUnknown(options, OPTIONS, 'options')
  const name = options.name === undefined ? undefined : parseShortText(options.name, 'name', NAME_BYTES_MAX)
  return {
    run,
    model: model as Model,
    name,
    emits: parseFlag(options.emit ?? true, 'emit'),
    withinLimit: limitModelCalls(ctx, options),
  }
}

/** The HTTP request and response are not stored, because they repeat the whole conversation and the answer. */
async function generateDurably(settings: ModelSettings, options: CallOptions): Promise<GenerateResult> {
  const parts = await new ModelCall(settings, options).run('generate', async function* (request) {
    const { content, request: _request, response = {}, ...result } = await settings.model.doGenerate(request)
    const { id, timestamp, modelId } = response
    yield* content
    yield { ...result, type: 'finish', response: { id, timestamp, modelId } }
  })
  const { type: _type, ...result } = parts.at(-1) as Part
  return { ...result, content: parts.slice(0, -1) }
}
