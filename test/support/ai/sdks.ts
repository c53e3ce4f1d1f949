/** Both versions of the AI SDK, with their own mock models and chat clients. */
import * as ai7 from 'ai'
import { MockLanguageModelV4 } from 'ai/test'
import * as ai6 from 'ai-6'
import { MockLanguageModelV3 } from 'ai-6/test'
import { connect, defineJob, handle, type JobContext, retry } from 'holdfast'
import { onTestFinished } from 'vitest'
import { silent } from '../silent.ts'

type Options = Parameters<MockLanguageModelV4['doStream']>[0]
/** A string is a token. A function is awaited before the stream continues. */
type Item = string | (() => unknown) | { readonly type: string; readonly [field: string]: unknown }
export type Script = (options: Options, call: number) => readonly Item[]

const usage = { inputTokens: { total: 3 }, outputTokens: { total: 5 } }
export const finish = (unified = 'stop') => ({ type: 'finish', finishReason: { unified, raw: unified }, usage })
export const toolCall = (toolName: string, input = {}) => ({
  type: 'tool-call',
  toolCallId: `${toolName}-1`,
  toolName,
  input: JSON.stringify(input),
})
export const hasToolResult = ({ prompt }: Options) => prompt.at(-1)?.role === 'tool'
/** Calls the tools, and then answers. */
export const usingTools =
  (...calls: Item[]): Script =>
  (options) =>
    hasToolResult(options) ? ['All ', 'done.', finish()] : ['One ', 'moment.', ...calls, finish('tool-calls')]

async function* toStream(items: readonly Item[]) {
  const lastToken = items.findLastIndex((item) => typeof item === 'string')
  if (lastToken >= 0) yield { type: 'text-start', id: '0' }
  for (const [index, item] of items.entries()) {
    if (typeof item === 'function') await item()
    else yield typeof item === 'string' ? { type: 'text-delta', id: '0', delta: item } : item
    if (index === lastToken) yield { type: 'text-end', id: '0' }
  }
}

function toResult(items: readonly Item[]) {
  const text = items.filter((item) => typeof item === 'string').join('')
  const parts = items.filter((item) => typeof item === 'object')
  return { ...parts.pop(), content: [{ type: 'text', text }, ...parts], warnings: [], request: { body: 'HTTP body' } }
}

function sdk(version: number, ai: typeof ai7, Mock: typeof MockLanguageModelV4) {
  const mockModel = (script: Script, modelId = 'mock') => {
    let calls = 0
    return new Mock({
      modelId,
      doStream: async (options) => ({ stream: ReadableStream.from(toStream(script(options, ++calls))) }) as never,
      doGenerate: async (options) => toResult(script(options, ++calls)) as never,
    })
  }
  class Chat extends ai.AbstractChat<ai7.UIMessage> {
    constructor(init: ai7.ChatInit<ai7.UIMessage>) {
      const state: ai7.ChatState<ai7.UIMessage> = {
        status: 'ready',
        error: undefined,
        messages: [],
        pushMessage: (message) => state.messages.push(structuredClone(message)),
        popMessage: () => state.messages.pop(),
        replaceMessage: (index, message) => state.messages.splice(index, 1, structuredClone(message)),
        snapshot: (value) => structuredClone(value),
      }
      super({ ...init, state })
    }
  }
  const openChat = (route: (request: Request) => Promise<Response>) => {
    const transport = new ai.DefaultChatTransport({
      api: 'http://localhost/chat',
      fetch: (url, init) => route(new Request(url, init)),
    })
    return new Chat({ transport, sendAutomaticallyWhen: ai.lastAssistantMessageIsCompleteWithApprovalResponses })
  }
  const defaults = { prompt: 'Hi', stopWhen: ai.stepCountIs(5), onError: () => {} }
  return { version, ai, mockModel, Chat, openChat, defaults }
}

export const SDKS = [sdk(7, ai7, MockLanguageModelV4), sdk(6, ai6 as never, MockLanguageModelV3 as never)] as const
export const agentJob = defineJob<unknown>('agent', { retry: retry.immediate(2) })

export async function openStore() {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  return hf
}

export async function startAgent(run: (ctx: JobContext) => unknown) {
  const hf = await openStore()
  await hf.worker({ handlers: [handle(agentJob, (_, ctx) => run(ctx))], poll: 20 })
  const job = await hf.enqueue(agentJob, null)
  const failure = async () => {
    await job.result().catch(() => {})
    const { state, lastFailure } = (await hf.get(job.id)) ?? {}
    return `${state} ${lastFailure?.code}: ${lastFailure?.message}`
  }
  return { hf, job, failure }
}
