/** A seeded conversation: the model's answers, and an agent whose tools have state, errors and repairs. */
import { createHash } from 'node:crypto'
import type { UIMessage } from 'ai'
import { z } from 'zod'
import type { Block, ProviderRequest } from '../../ai/provider-server.ts'
import type { SDKS } from '../../ai/sdks.ts'
import { SeededRandom } from '../../simulation/random.ts'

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

/** The answer depends only on the request, so a repeated request gets the same one. */
export function answerTo({ text }: ProviderRequest, hasInvalidCalls: boolean): readonly Block[] {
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
  { ai, version }: (typeof SDKS)[number],
  messages: UIMessage[],
  mayCrash: () => unknown,
) {
  const context = { cart: new Map<string, number>() }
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
