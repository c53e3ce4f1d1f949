/** Checks that the options of the public API can accept `undefined` under `exactOptionalPropertyTypes`. */
import { expect, test } from 'vitest'
import { type Declaration, publicDeclarations } from '../../../scripts/api-reference/declarations.mjs'

const OPTIONS = /(Options|Choice|ChatChange|(?<!Job)Contract)$/
const EXCEPTIONS = [
  // A missing key must not address the whole queue.
  /^(Pause|Resume)Options\.key$/,
  /^PurgeOptions\.concurrencyKey$/,
  // The handlers decide whether the context may be undefined.
  /^(Worker|Rehearse)Options\.context$/,
  // These were released with `undefined` in their types.
  /^(LiveOutput|Watch|Start)Options\./,
]

interface Node {
  readonly type?: string
  readonly optional?: boolean
  readonly key?: { readonly name: string }
  readonly end: number
}

const nodesIn = (node: unknown): Node[] =>
  typeof node === 'object' && node !== null ? [node as Node, ...Object.values(node).flatMap(nodesIn)] : []

test('only the listed options ignore undefinedOptions', async () => {
  const declarations = new Set<Declaration>(await publicDeclarations())
  const excluding: string[] = []
  for (const { name, module, nodes } of declarations) {
    for (const found of module.referencesIn(nodes)) if (OPTIONS.test(found.name)) declarations.add(found)
    if (!OPTIONS.test(name)) continue
    for (const { type, optional, key, end } of nodesIn(nodes))
      if (optional && type?.endsWith('Signature') && !/(\| Unset|\?: unknown);$/.test(module.text.slice(end - 12, end)))
        excluding.push(`${name}.${key?.name}`)
  }
  expect(excluding.filter((option) => !EXCEPTIONS.some((pattern) => pattern.test(option)))).toEqual([])
  expect(excluding).toContain('PauseOptions.key')
})
