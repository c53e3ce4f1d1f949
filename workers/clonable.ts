/**
 * Copies a handler's value into plain data before it is sent to the main thread. Each getter is read exactly once, and
 * sending the copy cannot fail. That matters because a failed send inside piscina would end the thread. Values that
 * `src/backends/codec.ts` could not store are rejected here, with the path of the offending part. It is used for
 * outputs, progress values and the inputs of new jobs. A Proxy, such as a Mongoose array, is read through its traps.
 */
import { types } from 'node:util'
import { toFailure } from '../src/core/failure.ts'
import { Inspection } from '../src/core/values/inspection.ts'
import { isLostPartError } from '../src/core/values/lost-parts.ts'
import { placeholderFor, withPlaceholders } from '../src/core/values/structured-clone.ts'

/** Beyond this many parts, copies are memoized, because a value may refer to the same parts many times. */
const MEMOIZE_FROM = 10_000

/** Returns the built-in class of a typed array or DataView, even if the value is an instance of a subclass. */
function viewClass(value: ArrayBufferView): new (memory: ArrayBuffer) => ArrayBufferView {
  const name = Reflect.get(Object.getPrototypeOf(Uint8Array.prototype), Symbol.toStringTag, value) ?? 'DataView'
  return Reflect.get(globalThis, name)
}

/** Copies an ArrayBuffer or a view. Only the viewed part of a buffer is copied. */
function copyMemory(value: ArrayBuffer | ArrayBufferView): object {
  if (types.isArrayBuffer(value)) return new Uint8Array(new Uint8Array(value)).buffer
  const { buffer, byteOffset, byteLength } = value
  return new (viewClass(value))(new Uint8Array(new Uint8Array(buffer, byteOffset, byteLength)).buffer)
}

/** Leaves the size limits to the main thread, which applies them when it encodes the copy. */
class Copier extends Inspection {
  hasPlaceholders = false
  protected override readonly copiesAll = true
  protected override readonly keysMax = Number.POSITIVE_INFINITY
  private copies: Map<object, unknown> | null = null

  protected override visitObject(value: object, depth: number, key: string | number): unknown {
    // A Date may be an option, such as the end of a sleep. The main thread reports an invalid one by its option name.
    if (types.isDate(value)) return value
    const copy = this.copies?.get(value) ?? super.visitObject(value, depth, key)
    if (this.partsVisited > MEMOIZE_FROM) this.copies ??= new Map()
    this.copies?.set(value, copy)
    return copy
  }

  protected override leafData(value: URL | ArrayBuffer | ArrayBufferView): object {
    const placeholder = placeholderFor(value)
    this.hasPlaceholders ||= placeholder !== null
    return placeholder ?? copyMemory(value as ArrayBuffer | ArrayBufferView)
  }

  protected override describeThrown(thrown: unknown): string {
    if (isLostPartError(thrown)) throw thrown
    return `cannot be serialized: ${toFailure(thrown).message}`
  }
}

/**
 * Returns a copy of `value` that is safe to send. The receiver restores it with `fromCloneable`. Throws INVALID_PAYLOAD
 * with `details.path`, which starts with `root`.
 */
export function sendable(value: unknown, root: string): unknown {
  // Fast path: most handlers return nothing or a primitive.
  if (value === undefined || typeof value === 'string' || typeof value === 'number') return value
  const copier = new Copier(root, Number.POSITIVE_INFINITY)
  const copy = copier.inspect(value)
  return copier.hasPlaceholders ? withPlaceholders(copy) : copy
}
