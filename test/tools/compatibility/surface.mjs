// Lists the names in a build that programs, scripts and dashboards depend on.
import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { Module } from '../../../scripts/api-reference/declarations.mjs'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

const isPublic = ({ key, computed, accessibility }) =>
  key !== undefined && !computed && key.type !== 'PrivateIdentifier' && accessibility !== 'private'

const hasDeprecatedTag = (node, module) => module.docOf(node).includes('@deprecated')

/** Returns the members of a class, interface or object type, including the inherited ones, or the strings of a union. */
function membersOf(node, module, visited = new Set()) {
  if (!node || visited.has(node)) return []
  visited.add(node)
  if (typeof node.literal?.value === 'string') return [{ name: node.literal.value, isDeprecated: false }]
  const named = node.type === 'Identifier' ? module.find(node.name) : undefined
  if (named !== undefined) return named.nodes.flatMap((each) => membersOf(each, named.module, visited))
  const own = (node.body?.body ?? node.members ?? [])
    .filter(isPublic)
    .map((member) => ({ name: member.key.name ?? member.key.value, isDeprecated: hasDeprecatedTag(member, module) }))
  const base = node.typeName ?? node.expression
  // A generic type from elsewhere, such as `Readonly`, is taken to have the members of its first argument.
  const argument = base !== undefined && module.find(base.name) === undefined ? node.typeArguments?.params[0] : null
  const parts = [
    base,
    argument,
    node.superClass,
    node.extends,
    node.types,
    node.typeAnnotation,
    node.id?.typeAnnotation,
  ]
  const members = [...own, ...parts.flat().flatMap((part) => membersOf(part, module, visited))]
  if (base?.name !== 'Omit' && base?.name !== 'Pick') return members
  const keys = membersOf(node.typeArguments.params[1], module).map(({ name }) => name)
  // A `keyof` type lists no keys here.
  return keys.length === 0 ? members : members.filter(({ name }) => keys.includes(name) === (base.name === 'Pick'))
}

/** @param {string} path A declaration file. */
export function declaredNames(path) {
  const module = Module.at(relative(ROOT, path).replaceAll('\\', '/'))
  return module.exportedNames().flatMap((name) => {
    const declaration = module.find(name)
    const members = declaration?.nodes.flatMap((node) => membersOf(node, declaration.module)) ?? []
    const isDeprecated = declaration?.nodes.every((node) => hasDeprecatedTag(node, declaration.module)) ?? false
    return [
      { name, isDeprecated },
      ...members.map((member) => ({
        name: `${name}.${member.name}`,
        isDeprecated: isDeprecated || member.isDeprecated,
      })),
    ]
  })
}

/** Returns the commands of a CLI, and each of their flags after its command. */
async function commandsOf(dispatch) {
  const help = async (...words) => {
    let text = ''
    const stdout = { write: (chunk) => (text += chunk) }
    await dispatch(['help', ...words, '--json'], { env: {}, stdout, stderr: process.stderr })
    return JSON.parse(text)
  }
  const names = []
  for (const { name } of (await help()).commands)
    names.push(name, ...(await help(name)).flags.map((flag) => `${name} ${flag}`))
  return names
}

/**
 * Returns each name, such as `route GET queues`, and whether the build itself calls it deprecated.
 * @param {string} folder Contains `package.json` and `dist`.
 * @returns {Promise<Map<string, { isDeprecated: boolean }>>}
 */
export async function surfaceOf(folder) {
  const load = (path) => import(pathToFileURL(join(folder, path)).href)
  const { exports, bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const surface = new Map()
  const add = (kind, names, isDeprecated = false) => {
    // A member can have several declarations, such as overloads. It is deprecated only if all of them are.
    for (const key of names.map((name) => `${kind} ${name}`))
      if (surface.get(key)?.isDeprecated !== false) surface.set(key, { isDeprecated })
  }

  add('program', Object.keys(bin))
  for (const [subpath, { types, default: code }] of Object.entries(exports)) {
    const entry = `holdfast${subpath.slice(1)}`
    add('entry point', [entry])
    if (types === undefined) continue
    const values = await load(code)
    for (const { name, isDeprecated } of declaredNames(join(folder, types))) {
      add(`declaration of ${entry}:`, [name], isDeprecated)
      if (name in values) add(`value of ${entry}:`, [name], isDeprecated)
    }
  }

  const { ERROR_CODES, JOB_STATES } = await load(exports['.'].default)
  add('error code', Object.keys(ERROR_CODES))
  add('job state', JOB_STATES)
  add('warning code', Object.keys((await load('dist/src/core/warning-codes.js')).WARNINGS))
  add('finding', Object.keys((await load('dist/src/observe/findings/finding.js')).ADVICE))
  add('command', await commandsOf((await load('dist/src/cli/dispatch.js')).dispatch))

  const { createRoutes } = await load('dist/src/dashboard/server/server.js')
  // The routes read their data source only when they handle a request. A client cannot see the name of a parameter.
  const routes = Object.keys(createRoutes({})).map((route) => route.replaceAll(/:\w+/g, '*'))
  add('route', routes)
  for (const file of readdirSync(join(folder, 'dist/src/dashboard')).filter((name) => name.endsWith('api.d.ts')))
    for (const { name, isDeprecated } of declaredNames(join(folder, 'dist/src/dashboard', file)))
      add(`declaration of dashboard/${file}:`, [name], isDeprecated)

  const { METRICS } = await load('dist/src/observe/metrics/metric-list.js')
  for (const [name, { type, labels, help }] of Object.entries(METRICS))
    add(type, [name, ...labels.map((label) => `${name}{${label}}`)], help.startsWith('Deprecated'))
  return surface
}
