/** Applies the `classes` option to the states, messages and replies of an entity. Without it, no value is traversed. */

import type { StandardSchemaV1 } from '@standard-schema/spec'
import { type ListedClass, markInstance, restoreInstance } from '../core/values/classes.ts'
import { lostClassProblem } from '../core/values/lost-class.ts'
import { mapIntactParts } from '../core/values/lost-parts.ts'
import { escapeKeys, type Replace, unescapeKeys } from '../core/values/map-objects.ts'

export interface HasClasses {
  readonly classes?: readonly ListedClass[]
}

const converter =
  (convertInstance: typeof restoreInstance, convertKeys: Replace) =>
  <Value>(entity: HasClasses, value: Value): Value => {
    const { classes } = entity
    if (classes === undefined) return value
    // The values of a machine have further markers, and the machine escapes their keys itself.
    const convertOther = 'machine' in entity ? undefined : convertKeys
    const replace: Replace = (object, map) => convertInstance(classes, object, map) ?? convertOther?.(object, map)
    return mapIntactParts(value, replace) as Value
  }

/** Throws INVALID_PAYLOAD for an instance that could not be restored. */
export const markClasses = converter(markInstance, escapeKeys)

/** Leaves an unlisted subclass of Map, Set or Array in place, so that the caller can still reject it. */
export const markState = converter(
  (classes, object, map) =>
    markInstance(classes, object, map) ?? (lostClassProblem(object) === null ? undefined : object),
  escapeKeys,
)

/** Throws ENTITY_MISMATCH. */
export const restoreClasses = converter(restoreInstance, unescapeKeys)

/** Lets a schema see instances. Its output has markers again, because the handler may run in another thread. */
export function schemaWithClasses(entity: HasClasses, schema: StandardSchemaV1 | null): StandardSchemaV1 | null {
  if (schema === null || entity.classes === undefined) return schema
  type Result = StandardSchemaV1.Result<unknown>
  const markOutput = (result: Result): Result => (result.issues ? result : { value: markClasses(entity, result.value) })
  const validate = (value: unknown): Result | Promise<Result> => {
    let restored: unknown
    try {
      restored = restoreClasses(entity, value)
    } catch {
      // Restoring fails again before the handler is called, which postpones the message.
      return { value }
    }
    const result = schema['~standard'].validate(restored)
    return 'then' in result ? result.then(markOutput) : markOutput(result)
  }
  return { '~standard': { version: 1, vendor: 'holdfast', validate } }
}
