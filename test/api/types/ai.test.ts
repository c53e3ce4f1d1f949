/** Checks that `holdfast/ai` keeps the types of both versions of the AI SDK. */

import { Chat } from '@ai-sdk/react'
import type * as ai7 from 'ai'
import type * as ai6 from 'ai-6'
import type { JobContext } from 'holdfast'
import { defineChat, durableModel, durableTools, handleChat } from 'holdfast/ai'
import { connectChat } from 'holdfast/chat'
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

test('a chat keeps the type of its messages', () => {
  type Message = ai7.UIMessage<{ tokens: number }>
  handleChat(defineChat<Message>('typed'), ({ messages }) => {
    expectTypeOf(messages).toEqualTypeOf<Message[]>()
    return new ReadableStream<ai6.UIMessageChunk>()
  })
  const chat = connectChat(Chat<Message>, { id: 'a', onFinish: ({ message }) => message.metadata?.tokens })
  expectTypeOf(chat).toExtend<Chat<Message>>()
})
