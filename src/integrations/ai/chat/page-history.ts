/** Remembers which messages the page has received, to find its changes. This file runs in the browser. */
import type { UiMessage } from '../sdk.ts'
import type { HistoryEvent, PageChanges, Revision } from './protocol.ts'

export class PageHistory {
  revision: Revision = {}
  #seen = new Map<string, UiMessage>()
  /** The messages that an edit or a regeneration has cut off. They are not removed if the route refuses that request. */
  #cutOff = new Set<string>()
  #isStored = false

  see(messages: readonly UiMessage[]): void {
    for (const message of messages) this.#seen.set(message.id, message)
  }

  /** Forgets the changes that were not sent. */
  reset(messages: readonly UiMessage[]): void {
    this.#seen.clear()
    this.#cutOff.clear()
    this.see(messages)
  }

  /** The route has received the changes. The new version follows in its response. */
  confirm(messages: readonly UiMessage[]): void {
    this.reset(messages)
    this.#isStored = true
    this.revision = { awaited: this.revision.awaited }
  }

  /** A greeting that the page shows before the first question is no conversation. */
  isOwn(messages: readonly UiMessage[]): boolean {
    const isAnswer = ({ role }: UiMessage, index: number): boolean =>
      role === 'assistant' && messages[index - 1]?.role === 'user'
    return !this.#isStored && messages.some(isAnswer)
  }

  /** A page without a version may have missed earlier answers. The empty version makes it reload after a new question. */
  versionToSend(messages: readonly UiMessage[]): string | undefined {
    const isFollowUp = messages.length > 1 && !this.#seen.has(messages.at(-1)?.id ?? '')
    return this.revision.version ?? (isFollowUp ? '' : undefined)
  }

  changesToSend(messages: readonly UiMessage[]): PageChanges {
    const ids = [...this.#seen.keys()]
    const index = ids.indexOf(messages.at(-1)?.id ?? '')
    if (index >= 0) this.#cutOff.clear()
    const { remove, edited } = this.#changes(messages)
    if (index >= 0) this.#cutOff = new Set(ids.slice(index + 1))
    return { remove, edited: edited.filter((message) => message !== messages.at(-1)) }
  }

  /** Returns the stored messages with the changes that the page has yet to send. */
  load(event: HistoryEvent, current: readonly UiMessage[]): readonly UiMessage[] {
    const { messages, version, awaited, expectsChange, isNew, isUnstored } = event
    const { remove, edited } = this.#changes(current)
    const kept = this.#cutOff.size > 0 ? [] : edited
    this.reset(messages)
    this.#isStored ||= !isNew
    this.revision = { version, awaited, expectsChange, isUnstored }
    return messages
      .filter(({ id }) => !remove.includes(id))
      .map((message) => kept.find(({ id }) => id === message.id) ?? message)
  }

  #changes(messages: readonly UiMessage[]): PageChanges {
    const present = new Set(messages.map(({ id }) => id))
    const isEdited = ({ id, role, parts }: UiMessage): boolean => {
      const earlier = this.#seen.get(id)?.parts ?? parts
      return role === 'user' && earlier !== parts && JSON.stringify(earlier) !== JSON.stringify(parts)
    }
    const remove = [...this.#seen.keys()].filter((id) => !present.has(id) && !this.#cutOff.has(id))
    return { remove, edited: messages.filter(isEdited) }
  }
}
