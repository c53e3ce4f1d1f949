/** Reads the objects of a job filter. A condition that went unread would select more jobs than the caller asked for. */
import { type HoldfastError, invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import { memberNames, refuseUnknownFields } from '../../core/options/member-names.ts'

const tagOf = (value: unknown): string => Object.prototype.toString.call(value).slice('[object '.length, -1)

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** True for a value such as a Map, a Date or a promise, whose content is not in its fields. */
const isOpaque = (value: object): boolean =>
  Object.keys(value).length === 0 && (tagOf(value) !== 'Object' || Symbol.iterator in value || 'then' in value)

const hasOnlyHiddenMembers = (value: object): boolean =>
  Object.keys(value).length === 0 && memberNames(value).length > 0

function describe(value: unknown): string {
  if (!isObject(value) || ['Array', 'Date', 'Promise'].includes(tagOf(value))) return show(value)
  if ('entries' in value) return `a collection (${tagOf(value)}). Convert it with Object.fromEntries()`
  return 'an object without fields of its own. Copy its values into a plain object'
}

const expectedObject = (field: string, example: string, value: unknown): HoldfastError =>
  invalidArgument(field, `expected an object such as ${example}; got ${describe(value)}`)

/** Returns a plain copy that is safe to spread. It includes the known fields that are getters or inherited. */
export function readFilterFields<T extends object>(filter: T, known: ReadonlySet<string>, field: string): T {
  if (!isObject(filter) || isOpaque(filter)) throw expectedObject(field, "{ state: 'scheduled' }", filter)
  refuseUnknownFields(filter, known, field)
  const fields = [...known].filter((name) => name in filter).map((name) => [name, Reflect.get(filter, name)])
  // A method is not a condition, whatever its name. Only a builder has nothing else, and its methods fail validation.
  const values = fields.filter(([, value]) => typeof value !== 'function')
  return { ...Object.fromEntries(values.length > 0 ? values : fields), ...filter }
}

/** Any name can be a condition here, so only own fields count. An object without them must really be empty. */
export function readMetadataFields(metadata: unknown): readonly (readonly [name: string, value: unknown])[] {
  if (!isObject(metadata) || Array.isArray(metadata) || hasOnlyHiddenMembers(metadata))
    throw expectedObject('metadata', '{ tenant: 42 }', metadata)
  return Object.entries(metadata)
}
