/** Checks that `holdfast/ai` keeps the types of both versions of the AI SDK. */
import type * as ai7 from 'ai'
import type * as ai6 from 'ai-6'
import type { JobContext } from 'holdfast'
import { durableModel, durableTools } from 'holdfast/ai'
import { expectTypeOf, test } from 'vitest'

type Tools = { six: ai6.Tool<{ cents: number }, string>; seven: ai7.Tool<{ name: string }, string> }

test('wrapped models and tools keep their types, and needsApproval receives the typed input', () => {
  const wrap = (ctx: JobContext, six: ai6.LanguageModel, seven: ai7.LanguageModel, tools: Tools) => {
    expectTypeOf(durableModel(ctx, six)).toExtend<ai6.LanguageModel>()
    expectTypeOf(durableModel(ctx, seven)).toExtend<ai7.LanguageModel>()
    return durableTools(ctx, tools, {
      six: { needsApproval: ({ cents }) => cents > 0 },
      seven: { needsApproval: ({ name }) => name.startsWith('a') },
    })
  }
  expectTypeOf(wrap).returns.toEqualTypeOf<Tools>()
})
