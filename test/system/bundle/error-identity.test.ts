/** `instanceof` recognizes the public errors of another copy of the package. The CommonJS build is that copy. */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import * as holdfast from 'holdfast'
import { expect, it } from 'vitest'
import { DIST } from './bundle.ts'

type ErrorClass = new (argument: string) => Error

const copy = createRequire(import.meta.url)(join(DIST, 'cjs/index.cjs'))
const own = (name: string): ErrorClass => Reflect.get(holdfast, name)
const names = Object.keys(holdfast).filter((name) => own(name).prototype instanceof Error)

it.each(names)('%s matches across copies, and a subclass matches only its own instances', (name) => {
  const argument = name === 'HoldfastError' ? 'CLOSED' : '1s'
  const Own = own(name)
  const Other: ErrorClass = copy[name]
  class Subclass extends Other {}
  expect(Other).not.toBe(Own)
  for (const Class of [Own, Other, Subclass]) {
    const error = new Class(argument)
    expect(names.filter((each) => error instanceof own(each))).toEqual([name])
    expect(error instanceof Subclass).toBe(Class === Subclass)
  }
  const lookalike = Object.assign(new Error(), new Other(argument))
  for (const value of [null, undefined, name, Object.create(null), Other.prototype, lookalike])
    expect(value instanceof Own).toBe(false)
})
