/** A filter is either applied or rejected, whatever kind of object holds it. The client decides this for every store. */
import { runInNewContext } from 'node:vm'
import { connect } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { silent } from '../../support/silent.ts'

/** Returns the number of jobs that each call selects out of two, or its error code. */
async function select(value: unknown): Promise<readonly unknown[]> {
  const filter = value as never
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close())
  for (const name of ['a', 'b']) await hf.enqueue(name, null, { delay: '1d', metadata: { tenant: name } })
  const toCode = ({ code }: { code: string }) => code
  return [
    await hf.list(filter).then(({ jobs }) => jobs.length, toCode),
    await hf.count(filter).catch(toCode),
    await hf.retryNowMany(filter).then(({ done }) => done, toCode),
    await hf.cancelMany(filter).then(({ done }) => done, toCode),
  ]
}

const REJECTED = Array(4).fill('INVALID_ARGUMENT')
type Shapes = Record<string, (name: string) => unknown>

const opaque: Shapes = {
  'a Map': (name) => new Map([[name, 'a']]),
  'a Map of another realm': (name) => runInNewContext(`new Map([['${name}', 'a']])`),
  'a Set': (name) => new Set([name]),
  URLSearchParams: (name) => new URLSearchParams({ [name]: 'a' }),
  Headers: (name) => new Headers({ [name]: 'a' }),
  'a promise': (name) => Promise.resolve({ [name]: 'a' }),
  'a builder': () => Object.create({ label: () => 'a' }),
  'a Date': () => new Date(),
  'a RegExp': () => /a/,
  'an empty array': () => [],
}
it.each(Object.entries(opaque))('rejects %s as a filter and as its metadata', async (_, create) => {
  expect(await select(create('type'))).toEqual(REJECTED)
  expect(await select({ metadata: create('tenant') })).toEqual(REJECTED)
})

const indirect: Shapes = {
  'an inherited field': (name) => Object.create({ [name]: 'a' }),
  'a non-enumerable field': (name) => Object.defineProperty({}, name, { value: 'a' }),
  'a getter of a class': (name) => Object.create(Object.defineProperty({}, name, { get: () => 'a' })),
}
it.each(Object.entries(indirect))('applies %s in a filter, and rejects it as metadata', async (_, create) => {
  expect(await select(create('type'))).toEqual([1, 1, 1, 1])
  expect(await select({ metadata: create('tenant') })).toEqual(REJECTED)
})

it.each(Object.entries(indirect))('rejects %s that is no condition', async (_, create) => {
  expect(await select(create('typ'))).toEqual(REJECTED)
})

class Query {
  key(): string {
    return JSON.stringify(this)
  }
}
const ordinary: Shapes = {
  'a class instance': (name) => Object.assign(new Query(), { [name]: 'a' }),
  'an object without a prototype': (name) => Object.assign(Object.create(null), { [name]: 'a' }),
  'an object of another realm': (name) => runInNewContext(`({ ${name}: 'a' })`),
  'an object with a string tag': (name) => ({ [name]: 'a', [Symbol.toStringTag]: 'Module' }),
  'a proxy': (name) => new Proxy({ [name]: 'a' }, {}),
}
it.each(Object.entries(ordinary))('applies %s as a filter and as its metadata', async (_, create) => {
  expect(await select(create('type'))).toEqual([1, 1, 1, 1])
  expect(await select({ metadata: create('tenant') })).toEqual([1, 1, 1, 1])
})

it('accepts an object that has no conditions', async () => {
  for (const empty of [{}, Object.create(null), runInNewContext('({})'), new (class {})()])
    for (const filter of [empty, { metadata: empty }]) expect(await select(filter)).toEqual([2, 2, 2, 2])
})
