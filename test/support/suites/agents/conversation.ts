/** A seeded conversation: the model's answers, and an agent whose tools have state, errors and repairs. */
import { createHash } from 'node:crypto'
import type { UIMessage } from 'ai'
import { z } from 'zod'
import type { Block, ProviderRequest } from '../../ai/provider-server.ts'
import type { SDKS } from '../../ai/sdks.ts'
import { SeededRandom } from '../../simulation/random.ts'

// Version 7 warns whenever the page and the model receive different texts for an error.
Object.assign(globalThis, { AI_SDK_LOG_WARNINGS: false })

const WORDS = ['book ', 'pen ', 'naïve ', '日本語', '🙂', '"quoted" ', '\n', '\\']
/** `ADD` is repaired, and the SDK rejects `unknown` and the number. */
const CALLS: readonly Block[] = [
  { tool: 'add', input: { item: 'book', count: 2 } },
  { tool: 'add', input: { item: 'pen' } },
  { tool: 'ADD', input: { item: 'ink', count: 1 } },
  { tool: 'fail', input: { how: 'object' } },
  { tool: 'fail', input: { how: 'error' } },
  { tool: 'fail', input: { how: 'text' } },
  { tool: 'research' },
  { tool: 'notify' },
]
const INVALID_CALLS: readonly Block[] = [{ tool: 'unknown' }, { tool: 'add', input: { item: 7 } }]
const THROWN = {
  object: { code: 'NO_STOCK', alternatives: [{ id: 7 }] },
  error: new RangeError('sold out'),
  text: 'closed',
}

/** Holdfast builds stored messages with the package `ai`, which is version 7 here. Only version 6 has `rawInput`. */
function toComparable(part: object): object {
  const { id: _, approval, rawInput, input = rawInput, ...rest } = Object(part)
  return { ...rest, input, approval: approval && { ...approval, id: undefined } }
}

/** The SDK generates random ids for messages, reasoning and approvals. */
export const contentOf = (messages: readonly UIMessage[]): unknown =>
  JSON.parse(JSON.stringify(messages.map(({ role, parts }) => ({ role, parts: parts.map(toComparable) }))))

/** The text that `chatResponse` shows for the error of a tool. */
export const errorText = (error: unknown): string =>
  Object(error).message ?? (typeof error === 'string' ? error : JSON.stringify(error))

export const newContext = () => ({ cart: new Map<string, number>() })

/** The answer depends only on the request, so a repeated request gets the same one. */
export function answerTo({ text }: Pick<ProviderRequest, 'text'>, hasInvalidCalls: boolean): readonly Block[] {
  const random = new SeededRandom(createHash('sha256').update(text).digest().readUInt32BE())
  const some = <T>(items: readonly T[], max: number) =>
    Array.from({ length: random.integer(1, max) }, () => random.pick(items))
  const calls = random.chance(0.75) ? some(hasInvalidCalls ? [...CALLS, ...INVALID_CALLS] : CALLS, 3) : []
  return [
    ...(random.chance(0.5) ? [{ reasoning: some(WORDS, 40).join('') }] : []),
    ...(calls.length === 0 || random.chance(0.5) ? [{ text: `So ${some(WORDS, 40).join('')}` }] : []),
    ...calls,
  ]
}

/** `mayCrash` is awaited after the effect of each tool, and never resolves if the run crashes there. */
export async function agentSettings(
  { ai, version }: Pick<(typeof SDKS)[number], 'ai' | 'version'>,
  messages: UIMessage[],
  mayCrash: () => unknown,
  context = newContext(),
) {
  const tools = {
    add: ai.tool({
      inputSchema: z.object({ item: z.string(), count: z.number().default(1) }),
      async execute({ item, count }, options) {
        const { cart } = (Object(options).context ?? Object(options).experimental_context) as typeof context
        const content = Object.fromEntries(cart.set(item, (cart.get(item) ?? 0) + count))
        await mayCrash()
        return { content, at: new Date(0) }
      },
    }),
    fail: ai.tool({
      inputSchema: z.object({ how: z.enum(['object', 'error', 'text']) }),
      execute: ({ how }): Promise<string> => Promise.reject(THROWN[how]),
    }),
    research: ai.tool({
      inputSchema: z.object({}),
      async *execute() {
        yield 'Reading'
        await mayCrash()
        yield 'Reading is done'
      },
      toModelOutput: ({ output }) => ({ type: 'text', value: output.toUpperCase() }),
    }),
    notify: ai.tool({ inputSchema: z.object({}), execute: async () => void (await mayCrash()) }),
  }
  const perVersion: object = {
    ...(version === 6 ? { experimental_context: context } : { toolsContext: { add: context } }),
    experimental_repairToolCall: ({ toolCall }: { toolCall: { toolName: string } }) =>
      toolCall.toolName === 'ADD' ? { ...toolCall, toolName: 'add' } : null,
  }
  return {
    ...perVersion,
    tools,
    messages: await ai.convertToModelMessages(messages, { tools }),
    stopWhen: ai.stepCountIs(4),
    // With `store: false`, a request repeats the earlier answers instead of referring to them.
    providerOptions: { openai: { store: false } },
    maxRetries: 0,
    onError: () => {},
  }
}
