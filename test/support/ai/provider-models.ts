/** The real providers of both SDK versions, bound to a local server. Worker processes use them too. */
import { createAnthropic } from '@ai-sdk/anthropic'
import { createOpenAI } from '@ai-sdk/openai'
import { createAnthropic as createAnthropic6 } from 'ai-sdk-anthropic-6'
import { createOpenAI as createOpenAI6 } from 'ai-sdk-openai-6'
import type { Provider } from './provider-formats.ts'

export function providersAt(origin: string) {
  const localFetch: typeof fetch = async (input, init) => {
    const url = new URL(input instanceof Request ? input.url : input)
    if (url.origin !== origin) throw new Error(`A test may only call ${origin}; got ${url.origin}`)
    return await fetch(input, { ...init, redirect: 'error' })
  }
  const settings = { baseURL: `${origin}/v1`, apiKey: 'test-key', fetch: localFetch }
  // The tests use the types of version 7 for both versions.
  const openai = (version: number) => (version === 6 ? (createOpenAI6(settings) as never) : createOpenAI(settings))
  const anthropic = (version: number) =>
    version === 6 ? (createAnthropic6(settings) as never) : createAnthropic(settings)
  const model = (provider: Provider, version: number) =>
    provider === 'openai' ? openai(version)('gpt-5') : anthropic(version)('claude-sonnet-4-5')
  return { model, openai, anthropic }
}
