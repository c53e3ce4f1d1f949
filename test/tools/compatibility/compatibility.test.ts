/** Checks how the compatibility gate reads declarations and judges differences. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../../support/cli.ts'
import { declaredNames } from './surface.mjs'
import { judge } from './verdict.mjs'

const folder = temporaryFolder()

test('lists exports and their inherited members, and marks those that are deprecated', () => {
  const path = join(folder, 'index.d.ts')
  const declarations = `/** The module. */
    interface Base {
      /** @deprecated Use \`name\`. */
      title: string
      name: string
    }
    export interface Job extends Base { id: string }
    export declare class Client { private secret; close(): void }
    /** @deprecated Use \`Job\`. */
    export type Task = Readonly<Job>`
  writeFileSync(path, declarations)
  expect(Object.fromEntries(declaredNames(path).map(({ name, isDeprecated }) => [name, isDeprecated]))).toEqual({
    ...{ Job: false, 'Job.id': false, 'Job.name': false, 'Job.title': true, Client: false, 'Client.close': false },
    ...{ Task: true, 'Task.id': true, 'Task.name': true, 'Task.title': true },
  })
})

test('lists the strings of a union, and only the members that Omit and Pick leave', () => {
  const path = join(folder, 'derived.d.ts')
  const declarations = `/** The module. */
    interface Base { a: 1; b: 1; c: 1 }
    export interface Rest extends Omit<Base, 'a' | 'b'> {}
    export type Some = Pick<Base, 'a'>
    export type Kind = 'x' | 'y'`
  writeFileSync(path, declarations)
  expect(declaredNames(path).map(({ name }) => name)).toEqual([
    'Rest',
    'Rest.c',
    'Some',
    'Some.a',
    'Kind',
    'Kind.x',
    'Kind.y',
  ])
})

test('accepts a listed difference whose upgrade step exists', () => {
  expect(judge([{ name: 'a' }], { a: 'rename-a' }, ['rename-a'])).toEqual([])
})

test('rejects a difference that is not listed', () => {
  expect(judge([{ name: 'a' }, { name: 'ab', cause: 'why' }], { a: 'step' }, ['step'])).toEqual(['ab\n    why'])
})

test('rejects a listed break that does not occur', () => {
  expect(judge([], { a: 'step' }, ['step'])).toEqual(['listed in breaks.mjs, but not found: a'])
})

test('rejects a listed break without an upgrade step', () => {
  expect(judge([{ name: 'a' }], { a: 'step' }, ['other'])).toEqual(['upgrading.md has no step #step for: a'])
})
