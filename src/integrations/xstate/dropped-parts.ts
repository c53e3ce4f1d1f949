/**
 * The parts of a promise's result that could not be stored. A dropped property becomes a getter that throws. A dropped
 * list item or whole result becomes a placeholder that can be assigned, and throws when it is used.
 */

import { HoldfastError } from '../../core/errors.ts'
import { httpFieldsOf, isHeaders } from '../../core/values/http-objects.ts'
import { unreadableObject } from '../../core/values/lost-parts.ts'
import type { Replace } from '../../core/values/map-objects.ts'
import { joinList, type Part } from '../../core/values/parts.ts'

/** These keys are stored. They do not start with `holdfast$`, because such keys are escaped. */
const VALUE_MARKER = '$holdfast$dropped'
const PROPERTIES_MARKER = '$holdfast$droppedProperties'
/** Takes the place of a note for the methods `get` and `has` of HTTP headers, which keep working. */
const HEADER_METHOD = 'header method'
const RESPONSE_MEMBERS = [
  'url',
  'type',
  'body',
  'bodyUsed',
  'json',
  'text',
  'arrayBuffer',
  'blob',
  'bytes',
  'formData',
  'clone',
  'pipe',
  'on',
]

/** For each dropped property, the note that names it and gives the reason. */
type Notes = Readonly<Record<string, string>>

const noteByPlaceholder = new WeakMap<object, string>()
const notesByOwner = new WeakMap<object, Notes>()

const toNote = (path: string, reason: string): string => `${path} was not stored: ${reason}`

function throwDropped(note: string): never {
  throw new HoldfastError('RESULT_NOT_KEPT', `${note}. Return the data that the machine needs as a small, plain value`)
}

function toPlaceholder(note: string): object {
  const placeholder = unreadableObject(() => throwDropped(note))
  noteByPlaceholder.set(placeholder, note)
  return placeholder
}

export const droppedValue = (path: string, reason: string): object => toPlaceholder(toNote(path, reason))

export const hasDroppedParts = (object: object): boolean => noteByPlaceholder.has(object) || notesByOwner.has(object)

const headerMethod =
  (headers: object, method: string) =>
  (name: string): unknown => {
    const value = Object.entries(headers).find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1] ?? null
    return method === 'has' ? value !== null : value
  }

/** The getters are not enumerable, so that the rest of the object can be spread, logged and serialized. */
function guardProperties(owner: object, notes: Notes): object {
  for (const [key, note] of Object.entries(notes)) {
    if (Object.hasOwn(owner, key) || key === 'then' || key === 'toJSON') continue
    notesByOwner.set(owner, notes)
    Object.defineProperty(owner, key, {
      configurable: true,
      get: () => (note === HEADER_METHOD ? headerMethod(owner, key) : throwDropped(note)),
      set: (value) => void Object.defineProperty(owner, key, { value, enumerable: true, writable: true }),
    })
  }
  return owner
}

function httpNotes(source: object, path: string): Notes {
  if (isHeaders(source)) return { get: HEADER_METHOD, has: HEADER_METHOD }
  const keys = httpFieldsOf(source) === null ? [] : RESPONSE_MEMBERS.filter((key) => key in source)
  return Object.fromEntries(
    keys.map((key) => [key, toNote(`${path}.${key}`, 'a response keeps only its status and headers')]),
  )
}

export function joinParts(part: Part, path: string): unknown {
  if ('value' in part) return part.value
  if ('whyDropped' in part) return droppedValue(path, part.whyDropped)
  if ('items' in part)
    return joinList(
      part.source,
      part.items.map((item, index) => joinParts(item, `${path}[${index}]`)),
    )
  const owner: Record<string, unknown> = {}
  const notes = { ...httpNotes(part.source, path) }
  for (const [key, member] of part.members) {
    if ('whyDropped' in member) notes[key] = toNote(`${path}.${key}`, member.whyDropped)
    else owner[key] = joinParts(member, `${path}.${key}`)
  }
  return guardProperties(owner, notes)
}

export const markDropped: Replace = (object, map) => {
  if (noteByPlaceholder.has(object)) return { [VALUE_MARKER]: noteByPlaceholder.get(object) }
  const notes = notesByOwner.get(object)
  return notes && { ...Object(map({ ...object })), [PROPERTIES_MARKER]: notes }
}

export const restoreDropped: Replace = (object, map) => {
  if (VALUE_MARKER in object) return toPlaceholder(String(object[VALUE_MARKER]))
  if (!(PROPERTIES_MARKER in object)) return undefined
  const { [PROPERTIES_MARKER]: notes, ...kept } = object
  return guardProperties(map(kept) as object, Object(notes))
}
