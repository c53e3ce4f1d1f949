/** Pages that use the SDK's own chat client and call a route without a network. */
import type { ChatInit, UIMessage } from 'ai'
import { retry } from 'holdfast'
import { defineChat } from 'holdfast/ai'
import { connectChat } from 'holdfast/chat'
import { onTestFinished } from 'vitest'
import { expectEventually } from '../expect-eventually.ts'
import type { SDKS } from './sdks.ts'

export type Route = (request: Request) => Promise<Response>
export type PageOptions = Partial<Parameters<typeof connectChat<ChatInit<UIMessage>, unknown>>[1]>
type Page = { readonly messages: UIMessage[]; readonly status: string }

export const support = defineChat<UIMessage>('support', { retry: retry.immediate(2) })

export function openPage({ Chat }: (typeof SDKS)[number], route: Route, options: PageOptions = {}) {
  const fetch = (url: string, init: RequestInit) => route(new Request(url, init))
  const page = connectChat(Chat, { id: 'one', api: 'http://localhost/chat', fetch, ...options })
  onTestFinished(() => page.disconnect())
  return page
}

export const transcriptOf = ({ messages }: Pick<Page, 'messages'>): string =>
  messages
    .map(({ parts }) => parts.map(Object).filter(({ type }) => type !== 'step-start' && type !== 'custom'))
    .map((parts) => parts.map(({ type, text, state }) => text ?? state ?? type).join(' '))
    .join(' / ')

export const expectTranscript = (page: Page, text: string, status = 'ready') =>
  expectEventually(() => `${page.status}: ${transcriptOf(page)}`).toBe(`${status}: ${text}`)

export const approvalOf = ({ messages }: Page): string =>
  messages
    .at(-1)
    ?.parts.map(Object)
    .find(({ state }) => state === 'approval-requested').approval.id
