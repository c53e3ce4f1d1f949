/** Stores as much as possible of a promise's value. The promise has done its work, so its value must not fail it. */
import { encodeValue, sizeOf } from '../../backends/codec.ts'
import { httpFieldsOf } from '../../core/values/http-objects.ts'
import { isRestoredByCodec } from '../../core/values/map-objects.ts'
import { isPlainData, objectDataOf } from '../../core/values/object-data.ts'
import { type PartRules, PartSplitter } from '../../core/values/parts.ts'
import { classNameOf } from '../../core/values/plain-data.ts'
import { isError, isPlainObject } from '../../core/values/type-checks.ts'
import { joinParts } from './dropped-parts.ts'
import type { ValueMarkers } from './values.ts'

/** Room for the other fields of the message that carries the value. */
const ENVELOPE_BYTES = 256
const NOTE_BYTES = 100
/** The sizes of parts are estimates, so a value that is still too large is cut again by this factor. */
const SHRINK_FACTOR = 0.75

function rulesFor(values: ValueMarkers, bytesMax: number): PartRules {
  const whole = (value: unknown) => ({ value, size: sizeOf(encodeValue(values.mark(value), 'value', bytesMax)) })
  const open: PartRules['open'] = (object, key) => {
    if (values.hasMarker(object)) return whole(object)
    if (isError(object)) return whole(values.shortenError(object, bytesMax))
    const fields = isPlainData(object) ? object : httpFieldsOf(object)
    if (fields !== null) return { fields }
    if (isRestoredByCodec(object) && !isPlainObject(object)) return whole(object)
    const data = objectDataOf(object, key)
    // Connections, pools and servers are event emitters.
    if ('problem' in data || ('properties' in data && '_events' in object))
      throw new TypeError(`it is an instance of ${classNameOf(object)}`)
    if (!isPlainObject(object)) values.lostClasses.add(classNameOf(object))
    if ('properties' in data) return { fields: data.properties }
    const { replacement } = data
    return replacement && isPlainData(Object(replacement)) ? { fields: replacement } : whole(replacement)
  }
  return { bytesMax, isJson: false, droppedSize: NOTE_BYTES, open, read: Reflect.get }
}

/** Returns null if the value cannot be stored. */
function tryMark(values: ValueMarkers, value: unknown, bytesMax: number): { readonly data: unknown } | null {
  const lostCount = values.lostClasses.size
  try {
    values.reset()
    const marked = { data: values.mark(value) }
    // The message nests the value this deep.
    encodeValue({ value: marked }, 'result', bytesMax)
    return marked
  } catch {
    for (const name of [...values.lostClasses].slice(lostCount)) values.lostClasses.delete(name)
    return null
  }
}

/** Like `values.mark`, but drops the parts that cannot be stored. Errors refer to the value as `root`. */
export function markStorable<Value>(values: ValueMarkers, value: Value, root: string, payloadBytesMax: number): Value {
  const bytesMax = payloadBytesMax - ENVELOPE_BYTES
  const complete = tryMark(values, value, bytesMax)
  if (complete !== null) return complete.data as Value
  const splitter = new PartSplitter(rulesFor(values, bytesMax))
  let part = splitter.cut(splitter.split(value), bytesMax)
  while (!('whyDropped' in part)) {
    const marked = tryMark(values, joinParts(part, root), bytesMax)
    if (marked !== null) return marked.data as Value
    part = splitter.cut(part, part.size * SHRINK_FACTOR)
  }
  return values.mark(joinParts(part, root)) as Value
}
