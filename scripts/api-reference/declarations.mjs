// Reads the public API from the declaration files in dist/, starting at the entry points in package.json.
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { parseSync } from 'rolldown/utils'

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8').replaceAll('\t', '    ')

/**
 * A named function, constant, class, interface or type. `nodes` has one node per overload. `entries` lists the entry
 * points that export it, and is empty for a type that only appears in signatures. `isValue` is true for an export
 * that exists at run time.
 * @typedef {{ name: string, module: Module, nodes: object[], entries: string[], isValue?: boolean }} Declaration
 */

export class Module {
  static #cache = new Map()
  #locals = new Map()
  #comments

  static at(path) {
    if (!Module.#cache.has(path)) Module.#cache.set(path, new Module(path))
    return Module.#cache.get(path)
  }

  constructor(path) {
    this.path = path
    this.text = read(path)
    const { program, comments } = parseSync(path, this.text)
    this.statements = program.body
    this.#comments = comments
    for (const statement of this.statements) {
      const declared = statement.declaration ?? statement
      for (const node of declared.declarations ?? [declared]) {
        const name = node.id?.name
        if (name === undefined) continue
        if (!this.#locals.has(name)) this.#locals.set(name, { name, module: this, nodes: [], entries: [] })
        this.#locals.get(name).nodes.push({ ...node, start: statement.start })
      }
    }
  }

  /** Returns the declaration that a name refers to in this module. Globals and types of other packages have none. */
  find(name) {
    if (this.#locals.has(name)) return this.#locals.get(name)
    for (const { specifiers = [], source } of this.statements) {
      if (!source?.value.startsWith('.')) continue
      const other = () => Module.at(posix.join(this.path, '..', source.value.replace(/\.[jt]s$/, '.d.ts')))
      const match = specifiers.find(({ exported, local }) => (exported ?? local).name === name)
      const found = match && other().find((match.imported ?? match.local).name)
      if (found) return found
    }
    return this.#starred()
      .map((module) => module.find(name))
      .find(Boolean)
  }

  #starred() {
    return this.statements
      .filter(({ type }) => type === 'ExportAllDeclaration')
      .map(({ source }) => Module.at(posix.join(this.path, '..', source.value.replace(/\.[jt]s$/, '.d.ts'))))
  }

  exportedNames() {
    const own = this.statements
      .filter(({ type }) => type === 'ExportNamedDeclaration')
      .flatMap(({ declaration, specifiers }) =>
        declaration
          ? (declaration.declarations ?? [declaration]).map(({ id }) => id.name)
          : specifiers.map(({ exported }) => exported.name),
      )
    return [...new Set([...own, ...this.#starred().flatMap((module) => module.exportedNames())])]
  }

  /** Returns the JSDoc directly above a node, without comment markers. */
  docOf(node) {
    const comment = this.#comments.findLast(({ end }) => end <= node.start)
    // A comment at the start of the file describes the module.
    if (comment === undefined || comment.start === 0) return ''
    if (this.text.slice(comment.end, node.start).trim() !== '') return ''
    return comment.value.replace(/^ *\* ?/gm, '').trim()
  }

  /** Returns the declarations that the types in a node refer to. */
  referencesIn(node) {
    if (node === null || typeof node !== 'object') return []
    const name = (node.typeName ?? node.exprName)?.name
    const found = name === undefined ? undefined : this.find(name)
    return [...(found ? [found] : []), ...Object.values(node).flatMap((child) => this.referencesIn(child))]
  }
}

/** Returns the exports of all typed entry points. */
export async function publicDeclarations() {
  const { name: packageName, exports } = JSON.parse(read('package.json'))
  const all = new Set()
  for (const [subpath, { types, default: code }] of Object.entries(exports)) {
    if (types === undefined) continue
    const module = Module.at(posix.normalize(types))
    const values = await import(`../../${code}`)
    for (const name of module.exportedNames()) {
      const declaration = module.find(name)
      if (declaration?.name !== name) throw new Error(`cannot find the declaration of ${name}, exported by ${types}`)
      declaration.entries = [...new Set([...declaration.entries, `${packageName}${subpath.slice(1)}`])]
      declaration.isValue ||= name in values
      all.add(declaration)
    }
  }
  return [...all]
}
