/**
 * What can be kept of a value that nothing keeps as it is. A handler has done its work when it returns, so what it returned is no reason to
 * fail: what has a `toJSON` is taken as that, other instances as their own data, and the rest is left out by its place. Inline, in threads
 * and in processes alike, once a value was refused; `backends/codec.ts` says what is kept unchanged.
 */
import { types } from 'node:util'
import { toFailure } from '../failure.ts'

/** What of an output is not kept. `isAll`: nothing of it is. */
export interface LeftOut {
  readonly why: string
  readonly isAll: boolean
}

export interface Salvaged {
  readonly value: unknown
  /** null: all of it could be taken for something that is kept. */
  readonly leftOut: LeftOut | null
}

/** More than any store keeps, and looked through in a moment. */
const PARTS_MAX = 1_000_000
const DEPTH_MAX = 64
/** Places that are named. */
const NAMED_MAX = 5

/** Stands where a value was left out. */
const NOTHING = Symbol('nothing')
/** Its copy is being made: whoever meets it has come round in a circle. */
const OPEN = Symbol('open')

const isPlain = (value: object): boolean => {
  const prototype: unknown = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null
}

function nameOf(value: object): string {
  const made: unknown = Reflect.get(value, 'constructor')
  return typeof made === 'function' && made.name !== '' ? made.name : 'an unnamed class'
}

class Salvage {
  readonly problems: string[] = []
  private parts = 0
  private readonly copies = new Map<object, unknown>()

  of(value: unknown, place: string, key = '', depth = 0): unknown {
    if (typeof value === 'function' || typeof value === 'symbol') return this.leaveOut(place, `a ${typeof value}`)
    if (typeof value !== 'object' || value === null) return value
    const known = this.copies.get(value)
    if (known === OPEN) return this.leaveOut(place, 'it refers to itself')
    if (known !== undefined) return known
    if (depth >= DEPTH_MAX) return this.leaveOut(place, `nested deeper than ${DEPTH_MAX} levels`)
    this.copies.set(value, OPEN)
    let copy: unknown
    try {
      copy = this.ofObject(value, { place, key, depth: depth + 1 })
    } catch (error) {
      copy = this.leaveOut(place, toFailure(error).message)
    }
    this.copies.set(value, copy)
    return copy
  }

  private leaveOut(place: string, why: string): typeof NOTHING {
    this.problems.push(`${place}: ${why}`)
    return NOTHING
  }

  private ofObject(value: object, at: Place): unknown {
    if (types.isDate(value)) return Number.isNaN(value.getTime()) ? this.leaveOut(at.place, 'an invalid Date') : value
    if (ArrayBuffer.isView(value) || types.isArrayBuffer(value)) {
      // Throws for memory that was transferred.
      new Uint8Array(ArrayBuffer.isView(value) ? value.buffer : value)
      return value
    }
    if (value instanceof URL || types.isNativeError(value)) return value
    if (Array.isArray(value)) return this.ofItems(value, at)
    if (types.isSet(value)) return new Set(this.ofItems([...value], { ...at, place: `[...${at.place}]` }))
    if (types.isMap(value)) return this.ofMap(value, at)
    if (types.isBoxedPrimitive(value)) return value.valueOf()
    const toJSON: unknown = Reflect.get(value, 'toJSON')
    const shown: unknown = typeof toJSON === 'function' ? Reflect.apply(toJSON, value, [at.key]) : value
    return shown === value ? this.ofData(value, at) : this.of(shown, at.place, at.key, at.depth)
  }

  private spend(count: number): void {
    this.parts += count
    if (this.parts > PARTS_MAX) throw new RangeError(`more than ${PARTS_MAX} values`)
  }

  /** Each item keeps its place. */
  private ofItems(items: readonly unknown[], { place, depth }: Place): unknown[] {
    this.spend(items.length)
    return Array.from(items, (item, index) => {
      const copy = this.of(item, `${place}[${index}]`, String(index), depth)
      return copy === NOTHING ? null : copy
    })
  }

  private ofMap(value: ReadonlyMap<unknown, unknown>, at: Place): Map<unknown, unknown> {
    const items = this.ofItems([...value.values()], { ...at, place: `[...${at.place}.values()]` })
    const keys = this.ofItems([...value.keys()], { ...at, place: `[...${at.place}.keys()]` })
    return new Map(keys.map((key, index) => [key, items[index]]))
  }

  /** The methods that an instance carries are none of its data. */
  private ofData(value: object, { place, depth }: Place): object {
    const copy: Record<string, unknown> = {}
    const keys = Object.keys(value)
    this.spend(keys.length)
    for (const key of keys) {
      const item = this.read(value, key, place)
      if (item === NOTHING || (typeof item === 'function' && !isPlain(value))) continue
      const kept = this.of(item, `${place}.${key}`, key, depth)
      if (kept !== NOTHING) copy[key] = kept
    }
    if (isPlain(value)) {
      if (Object.getOwnPropertySymbols(value).length > 0) this.leaveOut(place, 'what has a symbol for its key')
    } else if (keys.length === 0) this.leaveOut(place, `an instance of ${nameOf(value)} shows no data of its own`)
    return copy
  }

  private read(value: object, key: string, place: string): unknown {
    if (key === '__proto__') return this.leaveOut(place, 'the key __proto__')
    try {
      return Reflect.get(value, key)
    } catch (error) {
      return this.leaveOut(`${place}.${key}`, toFailure(error).message)
    }
  }
}

interface Place {
  readonly place: string
  readonly key: string
  readonly depth: number
}

/** Never throws. */
export function salvage(value: unknown): Salvaged {
  const salvaging = new Salvage()
  const copy = salvaging.of(value, 'output')
  const { problems } = salvaging
  if (problems.length === 0) return { value: copy, leftOut: null }
  const more = problems.length - NAMED_MAX
  const why = problems.slice(0, NAMED_MAX).join('; ') + (more > 0 ? `; and ${more} more` : '')
  return copy === NOTHING
    ? { value: undefined, leftOut: { why, isAll: true } }
    : { value: copy, leftOut: { why, isAll: false } }
}
