/**
 * Finds the changes that tools have made to their context, and repeats them in a later run. Only changed members are
 * stored, because a context also holds credentials and clients. Objects keep their identity.
 */
import { badStep } from '../../rules/steps/errors.ts'
import {
  hasAsyncMethod,
  isReference,
  isResource,
  KINDS,
  type KindName,
  kindOf,
  type Members,
  membersOf,
} from './context-objects.ts'

/** An object that was changed, created or referred to. A member that is an object is stored as `[its index]`. */
interface StoredObject {
  /** Where an existing object was before the changes: a step, and then keys in that step's context. */
  readonly path?: readonly unknown[]
  /** The kind of a new object. */
  readonly kind?: KindName
  readonly set?: readonly (readonly [unknown, unknown])[]
  readonly removed?: readonly unknown[]
}

export interface ContextChanges {
  readonly objects: readonly StoredObject[]
  /** The path of a new value that cannot be stored, and without which the context would be wrong. */
  readonly unstorable?: string
}

interface Place {
  readonly parent: Place | null
  readonly key: unknown
}

/** The run that has seen an object, or null if several have. Such an object, like a cache, belongs to the process. */
const owners = new WeakMap<object, symbol | null>()

function pathOf(place: Place): readonly unknown[] {
  const keys = []
  for (let next: Place | null = place; next !== null; next = next.parent) keys.push(next.key)
  return keys.reverse()
}

const isScalar = (value: unknown): boolean => !isReference(value) && typeof value !== 'symbol'

export class ContextSnapshot {
  /** `members` is null for a resource. */
  readonly #objects = new Map<object, Place & { readonly members: Members | null }>()
  readonly #contexts = new Map<unknown, object>()

  /** Snapshots that share `initial` see each object as the first of them saw it. */
  constructor(
    private readonly owner: symbol,
    private readonly initial = new Map<object, Members>(),
  ) {}

  add(step: string, context: object): this {
    this.#contexts.set(step, context)
    const queue: (readonly [object, Place])[] = [[context, { parent: null, key: step }]]
    for (const [object, place] of queue) {
      if (this.#objects.has(object)) continue
      owners.set(object, !owners.has(object) || owners.get(object) === this.owner ? this.owner : null)
      const members = this.initial.get(object) ?? (object !== context && isResource(object) ? null : membersOf(object))
      if (members !== null) this.initial.set(object, members)
      this.#objects.set(object, { ...place, members })
      for (const [key, member] of members ?? [])
        if (isReference(member) && isScalar(key)) queue.push([member, { parent: place, key }])
    }
    return this
  }

  get hasChanged(): boolean {
    return this.#differences().next().done !== true
  }

  *#differences(): Generator<readonly [object, Required<Pick<StoredObject, 'set' | 'removed'>>]> {
    for (const [object, { members: before }] of this.#objects) {
      if (before === null || owners.get(object) === null) continue
      const after = membersOf(object)
      const set = [...after].filter(([key, value]) => !before.has(key) || !Object.is(before.get(key), value))
      const removed = [...before.keys()].filter((key) => !after.has(key))
      const stored = set.filter(([key, value]) => !this.#isOpenedResource(before, key, value))
      if (stored.length + removed.length > 0) yield [object, { set: stored, removed }]
    }
  }

  /** True for `context.browser ??= await launch()`, which a later run does again. */
  #isOpenedResource(before: Members, key: unknown, value: unknown): boolean {
    const wasEmpty = typeof key === 'string' && before.get(key) == null
    return wasEmpty && isReference(value) && !this.#objects.has(value) && (isResource(value) || hasAsyncMethod(value))
  }

  changes(): ContextChanges {
    const differences = new Map(this.#differences())
    const listed = new Map<object, { readonly index: number; readonly place: Place }>()
    let unstorable: Place | undefined
    const encode = (value: unknown, place: Place): unknown => {
      if (isScalar(value) || (ArrayBuffer.isView(value) && !this.#objects.has(value))) return value
      const object = Object(value)
      if (!this.#objects.has(object) && kindOf(object) === undefined) unstorable ??= place
      else if (!listed.has(object))
        listed.set(object, { index: listed.size, place: this.#objects.get(object) ?? place })
      return [listed.get(object)?.index]
    }
    for (const object of differences.keys()) encode(object, this.#objects.get(object) as Place)
    // Encoding a member appends to `listed`.
    const objects = Array.from(listed, ([object, { place: parent }]): StoredObject => {
      const isNew = !this.#objects.has(object)
      const { set = isNew ? [...membersOf(object)] : [], removed = [] } = differences.get(object) ?? {}
      return {
        ...(isNew ? { kind: kindOf(object) as KindName } : { path: pathOf(parent) }),
        ...(set.length > 0 && {
          set: set.map(([key, value]) => [encode(key, parent), encode(value, { parent, key })]),
        }),
        ...(removed.length > 0 && { removed: removed.map((key) => encode(key, parent)) }),
      }
    })
    if (unstorable === undefined) return { objects }
    return { objects: [], unstorable: ['context', ...pathOf(unstorable).slice(1).filter(isScalar)].join('.') }
  }

  /** Skips the changes of an object that the context no longer has, for example after a deployment. */
  apply(source: string, { objects, unstorable }: ContextChanges, restored = new Set<object>()): void {
    if (unstorable !== undefined) {
      const problem = `a tool put a function or a class instance into ${unstorable}, so the context of '${source}' cannot be restored. Use plain data there`
      throw badStep('agent', source, problem)
    }
    const find = ([step, ...keys]: readonly unknown[]): unknown =>
      keys.reduce((parent, key) => this.#objects.get(parent as object)?.members?.get(key), this.#contexts.get(step))
    const targets = objects.map(({ kind, path = [] }) => (kind === undefined ? find(path) : KINDS[kind].create()))
    const decode = (value: unknown): unknown => (Array.isArray(value) ? targets[value[0]] : value)
    for (const [index, { set = [], removed = [] }] of objects.entries()) {
      const target = targets[index]
      if (!isReference(target) || owners.get(target) === null || set.length + removed.length === 0) continue
      if (restored.has(target)) continue
      restored.add(target)
      const members = new Map(set.map(([key, value]) => [decode(key), decode(value)]))
      // A list that the handler has loaded from a database may have the change already.
      if (Array.isArray(target) && target.length === members.get('length')) continue
      KINDS[kindOf(target) ?? 'object'].write(target, members, removed.map(decode))
    }
  }
}
