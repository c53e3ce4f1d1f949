/**
 * An approval ends a chat's job, and the next job continues the answer with a new context. The changes that tools have
 * made to their context are therefore stored with the unfinished answer.
 */
import { type ContextChanges, ContextSnapshot } from '../context-changes.ts'
import type { Members } from '../context-objects.ts'
import type { ExecuteOptions, UiMessage } from '../sdk.ts'
import { contextOf } from '../tool-state.ts'

export interface StoredContexts {
  readonly messageId: string
  readonly byTool: readonly (readonly [toolName: string, ContextChanges])[]
}

/** Version 6 has one context for all tools. No provider accepts this text as the name of a tool. */
const ALL_TOOLS = 'all tools'

export class ToolContexts {
  readonly #changes: Map<string, ContextChanges>
  readonly #snapshots = new Map<string, ContextSnapshot>()
  /** The contexts of several tools may share objects. Each object has one initial state, and is restored once. */
  readonly #initial = new Map<object, Members>()
  readonly #restored = new Set<object>()

  constructor(
    private readonly owner: symbol,
    stored: StoredContexts | undefined,
    continued: UiMessage | undefined,
  ) {
    this.#changes = new Map(stored?.messageId === continued?.id ? stored?.byTool : [])
  }

  /** The SDK reveals a context only when it passes it to a tool. */
  restore(toolName: string, options: ExecuteOptions): void {
    const name = 'experimental_context' in options ? ALL_TOOLS : toolName
    const context = contextOf(options)
    if (context === undefined || this.#snapshots.has(name)) return
    const snapshot = new ContextSnapshot(this.owner, this.#initial).add(name, context)
    this.#snapshots.set(name, snapshot)
    const changes = this.#changes.get(name)
    if (changes !== undefined) snapshot.apply(name, changes, this.#restored)
  }

  hasOwnChanges(toolName: string): boolean {
    return this.#changes.has(toolName)
  }

  toStored(answer: UiMessage | undefined): StoredContexts {
    const waitsForPage = answer?.parts.some(({ state }) => /^(?:approval-|input-available)/.test(String(state)))
    if (answer === undefined || !waitsForPage) return { messageId: '', byTool: [] }
    for (const [name, snapshot] of this.#snapshots) this.#changes.set(name, snapshot.changes())
    return { messageId: answer.id, byTool: [...this.#changes] }
  }
}
