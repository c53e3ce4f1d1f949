/**
 * An approval ends a chat's job, and the next job continues the answer with a new context. The changes that tools have
 * made to their context are therefore stored with the unfinished answer.
 */
import { type ContextChanges, ContextSnapshot } from '../context-changes.ts'
import type { Members } from '../context-objects.ts'
import type { CallOptions, ExecuteOptions, UiMessage } from '../sdk.ts'
import { contextOf } from '../tool-state.ts'

export interface StoredContexts {
  readonly messageId: string
  readonly byTool: readonly (readonly [toolName: string, ContextChanges])[]
  /** For each tool that the answer has offered, whether its last model call has offered it. */
  readonly offers?: readonly (readonly [toolName: string, boolean])[]
}

/** Version 6 has one context for all tools. No provider accepts this text as the name of a tool. */
const ALL_TOOLS = 'all tools'

const WHOLE_CONTEXT = 'whole context'

export class ToolContexts {
  readonly #changes: Map<string, ContextChanges>
  readonly #snapshots = new Map<string, ContextSnapshot>()
  /** The contexts of several tools may share objects. Each object has one initial state, and is restored once. */
  readonly #initial = new Map<object, Members>()
  readonly #restored = new Set<object>()
  readonly #offers: Map<string, boolean>
  /** The changed contexts that `prepareStep` has not seen restored. */
  readonly #stale: Set<string>
  #wholeContexts = 0

  constructor(
    private readonly owner: symbol,
    stored: StoredContexts | undefined,
    continued: UiMessage | undefined,
  ) {
    const { byTool = [], offers = [] } = (stored?.messageId === continued?.id && stored) || {}
    this.#changes = new Map(byTool)
    this.#offers = new Map(offers)
    this.#stale = new Set(byTool.flatMap(([name, { objects }]) => (objects.length > 0 ? name : [])))
  }

  /** The SDK reveals a context only when it passes it to a tool. */
  restore(toolName: string, options: ExecuteOptions): void {
    const name = 'experimental_context' in options ? ALL_TOOLS : toolName
    this.#restore(name, contextOf(options))
    // A description has no call, and is requested after `prepareStep`.
    if ('toolCallId' in options) for (const restored of this.#snapshots.keys()) this.#stale.delete(restored)
  }

  /** Restores the argument of `durableContext`. */
  restoreWhole(context: object): void {
    const name = `${WHOLE_CONTEXT} ${++this.#wholeContexts}`
    this.#restore(name, context)
    if (this.#changes.has(name)) this.#stale.clear()
  }

  /** Without `durableContext`, `prepareStep` may have seen an initial context. A withheld tool then stays withheld. */
  restrict(request: CallOptions): CallOptions {
    if (request.tools === undefined) return request
    const isAllowed = (name: string): boolean =>
      this.#stale.size === 0 || this.#offers.get(name) !== false || request.toolChoice?.toolName === name
    const tools = request.tools.filter(({ name }) => isAllowed(name))
    for (const name of this.#offers.keys()) this.#offers.set(name, false)
    for (const { name } of tools) this.#offers.set(name, true)
    return { ...request, tools }
  }

  #restore(name: string, context: object | undefined): void {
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
    return this.storeFor(answer.id)
  }

  storeFor(messageId: string): StoredContexts {
    for (const [name, snapshot] of this.#snapshots) this.#changes.set(name, snapshot.changes())
    return { messageId, byTool: [...this.#changes], offers: [...this.#offers] }
  }
}
