// Lists the names in a build that programs, scripts and dashboards depend on, and compares two such lists.
import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { Module } from '../../../scripts/api-reference/declarations.mjs'
import { publicNames } from '../../released/names.mjs'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

const isPublic = ({ key, computed, accessibility }) =>
  key !== undefined && !computed && key.type !== 'PrivateIdentifier' && accessibility !== 'private'

/** Returns the members of a class, interface or object type, including the inherited ones. */
function membersOf(node, module, visited = new Set()) {
  if (!node || visited.has(node)) return []
  visited.add(node)
  const named = node.type === 'Identifier' ? module.find(node.name) : undefined
  if (named !== undefined) return named.nodes.flatMap((each) => membersOf(each, named.module, visited))
  const own = (node.body?.body ?? node.members ?? []).filter(isPublic).map(({ key }) => key.name ?? key.value)
  const base = node.typeName ?? node.expression
  // A generic type from elsewhere, such as `Readonly` or `Omit`, is taken to have the members of its first argument.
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
  return [...own, ...parts.flat().flatMap((part) => membersOf(part, module, visited))]
}

/** @param {string} path A declaration file. */
export function declaredNames(path) {
  const module = Module.at(relative(ROOT, path).replaceAll('\\', '/'))
  return module.exportedNames().flatMap((name) => {
    const declaration = module.find(name)
    const members = declaration?.nodes.flatMap((node) => membersOf(node, declaration.module)) ?? []
    return [name, ...members.map((member) => `${name}.${member}`)]
  })
}

/**
 * Returns one line for each name, such as `route GET queues`.
 * @param {string} folder Contains `package.json` and `dist`.
 */
export async function surfaceOf(folder) {
  const load = (path) => import(pathToFileURL(join(folder, path)).href)
  const { exports, bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const lines = []
  const add = (kind, names) => lines.push(...names.map((name) => `${kind} ${name}`))

  add('program', Object.keys(bin))
  for (const [subpath, { types, default: code }] of Object.entries(exports)) {
    const entry = `holdfast${subpath.slice(1)}`
    add('entry point', [entry])
    if (types === undefined) continue
    add(`value of ${entry}:`, Object.keys(await load(code)))
    add(`declaration of ${entry}:`, declaredNames(join(folder, types)))
  }

  const { dispatch } = await load('dist/src/cli/dispatch.js')
  const help = async (...words) => {
    let text = ''
    const stdout = { write: (chunk) => (text += chunk) }
    await dispatch(['help', ...words, '--json'], { env: {}, stdout, stderr: process.stderr })
    return text
  }
  const exported = await load(exports['.'].default)
  const { errorCodes, states, commands } = await publicNames({ exported, declarations: '', help })
  add('error code', errorCodes)
  add('job state', states)
  add('command', commands)

  const { createRoutes } = await load('dist/src/dashboard/server/server.js')
  // The routes read their data source only when they handle a request. A client cannot see the name of a parameter.
  const routes = Object.keys(createRoutes({})).map((route) => route.replaceAll(/:\w+/g, '*'))
  add('route', routes)

  const { METRICS } = await load('dist/src/observe/metrics/metric-list.js')
  for (const [name, { type, labels }] of Object.entries(METRICS))
    add(type, [name, ...labels.map((label) => `${name}{${label}}`)])
  return [...new Set(lines)]
}

/** @param {readonly string[]} released @param {readonly string[]} current */
export function vanishedNames(released, current) {
  const remaining = new Set(current)
  return released.filter((name) => !remaining.has(name))
}
