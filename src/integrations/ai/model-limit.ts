/** Counts the tokens of a model's calls against a named limit. */
import { invalidArgument } from '../../core/errors.ts'
import type { Unset } from '../../core/options/unset.ts'
import { RateLimited } from '../../core/snooze.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { type LimitDefinition, maxCostOf, parseTakes, type TakePart } from '../../definitions/named-limit.ts'
import type { CallOptions, Part } from './sdk.ts'

const CHARACTERS_PER_TOKEN = 4
const DEFAULT_OUTPUT_TOKENS = 1_000
const TOKENS_PER_FILE = 1_000

export interface ModelLimitOptions {
  /**
   * A named limit that counts tokens. Each call takes an estimate, and settles it with the reported input and output
   * tokens. A 429 with `Retry-After` pauses the limit instead of the queue.
   */
  readonly limit?: LimitDefinition | Unset
  /** The key of `limit`, such as a tenant. Default: one shared quota. */
  readonly key?: string | number | bigint | Unset
  /**
   * The tokens to take for each call. Default: a quarter of the characters of the prompt and tools, plus 1,000 per file,
   * plus `maxOutputTokens` or 1,000.
   */
  readonly estimate?: number | Unset
  /** Limits with a fixed cost for each call, such as requests. They are taken together with `limit`. Default: none. */
  readonly otherLimits?: readonly TakePart[] | Unset
}

export type LimitedCall = (request: CallOptions, call: () => Promise<readonly Part[]>) => Promise<readonly Part[]>

export function limitModelCalls(
  ctx: JobContext<unknown>,
  { limit, key, estimate, otherLimits }: ModelLimitOptions,
): LimitedCall {
  if (limit === undefined) {
    if (key === undefined && estimate === undefined && otherLimits === undefined) return (_, call) => call()
    throw invalidArgument(
      'limit',
      'key, estimate and otherLimits apply only to a limit. Pass the result of defineLimit()',
    )
  }
  const keyOption = key === undefined ? {} : { key }
  const others = otherLimits ?? []
  if (!Array.isArray(others)) throw invalidArgument('otherLimits', 'expected a list, such as [{ limit: requests }]')
  parseTakes([{ limit, ...keyOption, cost: estimate ?? 1 }, ...others])
  return async (request, call) => {
    // A guess must not reject a call that the provider would accept.
    const cost = estimate ?? Math.min(estimateTokens(request), maxCostOf(limit))
    const [grant] = await ctx.take([{ limit, ...keyOption, cost }, ...others])
    try {
      const parts = await call()
      await grant.settle(reportedTokens(parts))
      return parts
    } catch (error) {
      if (!(error instanceof RateLimited)) throw error
      await grant.pause(error.delay)
      // The limit holds back the other callers, so unrelated jobs of the queue can continue.
      throw Object.assign(error, { snoozeScope: 'job' })
    }
  }
}

function estimateTokens(request: CallOptions): number {
  let tokens: number = Object(request).maxOutputTokens ?? DEFAULT_OUTPUT_TOKENS
  const text = JSON.stringify([request.prompt, request.tools], (_, value) => {
    if (typeof value?.mediaType !== 'string') return typeof value === 'bigint' ? String(value) : value
    tokens += TOKENS_PER_FILE
    return null
  })
  return tokens + Math.ceil(text.length / CHARACTERS_PER_TOKEN)
}

function reportedTokens(parts: readonly Part[]): number | undefined {
  const { inputTokens, outputTokens } = Object(parts.findLast(({ type }) => type === 'finish')?.usage)
  const total: number = inputTokens?.total + outputTokens?.total
  return total > 0 ? total : undefined
}
