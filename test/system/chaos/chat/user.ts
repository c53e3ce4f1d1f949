/** Plays a turn on a page. The same code drives the plain SDK's page and Holdfast's page. */
import type { AbstractChat, ChatInit, UIMessage } from 'ai'
import { eventually } from '../../../support/event.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { LAST_WORDS, stopsText, type Turn } from './plan.ts'

export type Page = AbstractChat<UIMessage> & { disconnect?(): void }
/** A turn stands still until all other chats reach their kill points, and until the worker has restarted. */
export const ACROSS_KILL = { idleMs: 90_000 }

export function lastStepOf(messages: readonly UIMessage[]) {
  const parts = messages.at(-1)?.parts ?? []
  return parts.slice(parts.findLastIndex(({ type }) => type === 'step-start') + 1).map(Object)
}

function hasResponded({ messages }: { messages: UIMessage[] }): boolean {
  const calls = lastStepOf(messages).filter(({ toolCallId }) => toolCallId !== undefined)
  return (
    calls.some(({ type, state }) => type === 'tool-locate' || state === 'approval-responded') &&
    calls.every(({ state }) => /^output-|responded$/.test(state))
  )
}

export class User {
  page: Page
  /** The actions of the current turn. */
  actions: string[] = []
  readonly #init: ChatInit<UIMessage> = {
    sendAutomaticallyWhen: hasResponded,
    onToolCall: ({ toolCall: { toolName: tool, toolCallId } }) => {
      if (tool !== 'locate') return
      this.actions.push('page tool')
      void this.page.addToolOutput({ tool, toolCallId, output: `Place of ${toolCallId}` })
    },
  }

  constructor(private readonly open: (init: ChatInit<UIMessage>) => Page) {
    this.page = open(this.#init)
  }

  async reload(): Promise<void> {
    this.page.disconnect?.()
    this.page = this.open(this.#init)
    await this.page.resumeStream()
  }

  /** Returns when the answer is complete, or is ready to be stopped. */
  async play(turn: Turn, isShipping: () => boolean): Promise<void> {
    const random = new SeededRandom(turn.seed)
    this.actions = [turn.opening]
    void this.#begin(turn, random)
    const respond = async (): Promise<boolean> => {
      const { page } = this
      if (page.error) throw page.error
      const parts = lastStepOf(page.messages)
      const shows = (words: string) => parts.some(({ text }) => text?.endsWith(`${turn.seed}, ${words}`))
      if (stopsText(turn) ? shows(LAST_WORDS) : isShipping()) return true
      if (page.status !== 'ready') return false
      const request = parts.find(({ state }) => state === 'approval-requested')
      if (request === undefined) return shows('goodbye')
      const approved = turn.course === 'approve' || (turn.course !== 'deny' && random.chance(0.5))
      this.actions.push(approved ? 'approve' : 'deny')
      await page.addToolApprovalResponse({ id: request.approval.id, approved, reason: 'My choice' })
      return false
    }
    await eventually(respond, 'the answer', { ...ACROSS_KILL, progress: () => lastStepOf(this.page.messages) })
  }

  async stop({ course }: Turn): Promise<void> {
    this.actions.push(course)
    await this.page.stop()
    await eventually((see) => see(this.page.status) === 'ready', 'the stop', ACROSS_KILL)
  }

  #begin({ opening, seed }: Turn, random: SeededRandom): Promise<void> {
    const { page } = this
    const text = `Question ${seed}`
    const pickQuestion = () => random.pick(page.messages.filter(({ role }) => role === 'user')).id
    if (opening === 'edit') return page.sendMessage({ text, messageId: pickQuestion() })
    if (opening === 'regenerate') return page.regenerate(random.chance(0.5) ? { messageId: pickQuestion() } : {})
    if (opening === 'remove')
      page.messages = page.messages.toSpliced(random.integer(0, page.messages.length - 1), random.integer(1, 2))
    return page.sendMessage({ text })
  }
}
