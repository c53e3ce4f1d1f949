/**
 * Checkpoints the changes that tools make to their context, because a later run skips finished tools. The changes of
 * overlapping calls cannot be separated, so one checkpoint stores them together with the outcomes of those calls.
 */
import { setTimeout } from 'node:timers/promises'
import { type ContextChanges, ContextSnapshot } from './context-changes.ts'
import { isReference } from './context-objects.ts'
import type { ExecuteOptions } from './sdk.ts'

/**
 * Checkpoints are stored in the order in which their steps end, so the one with the changes needs only a head start.
 * The wait is bounded because a run that is being stopped receives no further results.
 */
const HEAD_START_MS = 250

/** The fields that are added to the checkpoint of a tool. */
interface StoredState {
  readonly changes?: ContextChanges
  /** The outcomes of the other calls, by step. They count as finished even if a crash prevents their own checkpoints. */
  readonly overlapping?: Readonly<Record<string, object>>
}

/** Calls that overlap in time. */
class Group {
  running = 0
  /** The outcomes of the calls whose context has changed. The first by name stores the changes. */
  readonly outcomes = new Map<string, object>()
  /** Set if a call that will run again may have made some of the changes. */
  failure: { readonly error: unknown } | null = null
  close: (changes: ContextChanges | null) => void = () => undefined
  readonly closed = new Promise<ContextChanges | null>((resolve) => {
    this.close = resolve
  })

  constructor(readonly snapshot: ContextSnapshot) {}
}

export function contextOf(options: ExecuteOptions): object | undefined {
  const { experimental_context: version6, context = version6 } = Object(options)
  return isReference(context) ? context : undefined
}

export class ToolState {
  readonly owner = Symbol()
  readonly #contexts = new Map<string, object>()
  readonly #checkpoints = new Map<string, Promise<unknown>>()
  readonly #finished = new Map<string, object>()
  readonly #executed = new Set<string>()
  #group: Group | null = null

  /** Must be called when the SDK starts a call, because the checkpoint of another call may refer to its context. */
  register(step: string, options: ExecuteOptions): void {
    const context = contextOf(options)
    if (context !== undefined) this.#contexts.set(step, context)
  }

  /** Runs inside the step of a call, and returns the value of its checkpoint. */
  async record<Outcome extends object>(step: string, execute: () => Promise<Outcome>): Promise<Outcome> {
    if (this.#finished.has(step)) return this.#finished.get(step) as Outcome
    const context = this.#contexts.get(step)
    if (context === undefined) return await execute()
    this.#executed.add(step)
    this.#group ??= new Group(new ContextSnapshot(this.owner))
    const group = this.#group
    const outcome = await this.#runInGroup(group, step, context, execute)
    if (!group.outcomes.has(step)) return outcome
    const changes = await group.closed
    if (group.failure !== null) throw group.failure.error
    const [first = step] = [...group.outcomes.keys()].sort()
    const others = [...group.outcomes].filter(([name]) => name !== step)
    if (first === step) return { ...outcome, changes, overlapping: Object.fromEntries(others) }
    await Promise.race([this.#checkpoints.get(first), setTimeout(HEAD_START_MS)])
    return outcome
  }

  async #runInGroup<Outcome extends object>(
    group: Group,
    step: string,
    context: object,
    execute: () => Promise<Outcome>,
  ): Promise<Outcome> {
    const own = new ContextSnapshot(this.owner).add(step, context)
    group.snapshot.add(step, context)
    group.running += 1
    try {
      const outcome = await execute()
      if (own.hasChanged) group.outcomes.set(step, outcome)
      return outcome
    } catch (error) {
      if (own.hasChanged) group.failure ??= { error }
      throw error
    } finally {
      group.running -= 1
      if (group.running === 0) {
        this.#group = null
        group.close(group.outcomes.size > 0 ? group.snapshot.changes() : null)
      }
    }
  }

  /** Waits for the checkpoint of a call. If an earlier run has stored it, repeats its changes. */
  async restore<Outcome extends object>(step: string, checkpoint: Promise<Outcome>): Promise<Outcome> {
    this.#checkpoints.set(step, checkpoint)
    const stored = await checkpoint
    const { changes, overlapping = {} }: StoredState = stored
    if (changes === undefined || this.#executed.has(step)) return stored
    const snapshot = new ContextSnapshot(this.owner)
    const roots = new Set(changes.objects.map(({ path }) => path?.[0]))
    for (const [name, context] of this.#contexts) if (roots.has(name)) snapshot.add(name, context)
    snapshot.apply(step, changes)
    for (const [name, outcome] of Object.entries(overlapping)) this.#finished.set(name, outcome)
    return stored
  }
}
