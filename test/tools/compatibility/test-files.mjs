// Reads the tests of a checkout: which files a test uses, and what each file contains apart from its paths.
import { hash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { minifySync, parseSync, transformSync } from 'rolldown/utils'

export const PORT = 'test/support/port.ts'
/** Tests also run the code in the manual and the examples, and use the repository's scripts. */
const INPUTS = ['test', 'docs', 'examples', 'scripts', 'bench']
const SCRIPT = /\.[cm]?[jt]s$/
/** A whole string, or the part of a template before its first placeholder. */
const PATH = /(?<=['"`])#?[\w./-]+(?=['"`]|\$\{)/g
const OWN_MODULE = /^(\.|#dist\/|holdfast(\/|$))/

function listFiles(root, folder) {
  if (!existsSync(join(root, folder))) return []
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => name !== 'node_modules')
    .flatMap((entry) => (entry.isDirectory() ? listFiles(root, `${folder}/${entry.name}`) : `${folder}/${entry.name}`))
}

export class TestFiles {
  #contents = new Map()
  #files
  #entryPoints
  /** Tests name a handler or a child process without its folder, and sometimes without its extension. */
  #programs = new Map()

  /** @param {string} root */
  constructor(root) {
    this.root = root
    const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
    this.#entryPoints = Object.values(exports).map((entry) => (entry.default ?? entry).slice('./'.length))
    const pages = readdirSync(root).filter((name) => name.endsWith('.md'))
    this.all = [...pages, ...INPUTS.flatMap((folder) => listFiles(root, folder))].sort()
    this.#files = new Set(this.all)
    for (const file of this.all.filter((each) => /^test\/support\/.*\.[cm]js$/.test(each)))
      for (const name of [posix.basename(file), posix.parse(file).name])
        this.#programs.set(name, [...(this.#programs.get(name) ?? []), file])
  }

  /** Equal for two files that differ only in their paths, formatting, comments and types. */
  digestOf(file) {
    return this.#read(file).digest
  }

  /** Returns the values that a script imports from the port, or from modules that are no entry points. */
  internalsOf(file) {
    const isInternal = (from) => /^#dist\/|\.\.\/(dist|src|workers)\/|\/port\.ts$/.test(from)
    const isEntryPoint = (from) => this.#entryPoints.some((path) => from.endsWith(path))
    return this.#read(file).imports.filter(({ from }) => isInternal(from) && !isEntryPoint(from))
  }

  /** Returns these files, and all that they name, directly or through others. In doubt, a file counts as used. */
  usedBy(files) {
    const used = new Set(files)
    for (const user of used) for (const file of this.#read(user).names) if (file !== PORT) used.add(file)
    return [...used]
  }

  #read(file) {
    if (!this.#contents.has(file)) {
      const text = readFileSync(join(this.root, file), 'utf8')
      const { code, ...uses } = SCRIPT.test(file) ? this.#parse(file, text) : { code: text, names: [], imports: [] }
      this.#contents.set(file, { digest: hash('sha256', code), ...uses })
    }
    return this.#contents.get(file)
  }

  #parse(file, text) {
    const compiled = transformSync(file, text, { tsconfig: false })
    if (compiled.errors.length > 0) throw new Error(`Could not parse ${file}: ${compiled.errors[0].message}`)
    const { code } = minifySync('script.js', compiled.code, { compress: false, mangle: false })
    const names = (code.match(PATH) ?? []).flatMap((path) => this.#resolve(file, path))
    const [imports, bindings] = [[], []]
    let body = code
    for (const { start, end, moduleRequest, entries } of parseSync(
      'script.js',
      code,
    ).module.staticImports.toReversed()) {
      const from = moduleRequest.value
      imports.push(...entries.map(({ importName }) => ({ name: importName.name ?? '*', from })))
      // A move changes the order of these imports, and may join them.
      if (!OWN_MODULE.test(from) || entries.length === 0) continue
      bindings.push(...entries.map(({ localName }) => localName.value))
      body = body.slice(0, start) + body.slice(end)
    }
    return {
      names,
      imports,
      code: `${bindings.sort()}\n${body.replace(PATH, (path) => this.#withoutFolders(file, path))}`,
    }
  }

  #withoutFolders(file, path) {
    const target = posix.join(path.startsWith('.') ? posix.dirname(file) : '.', path)
    const isBuilt = /^(#?dist\/)?src\/.*\.js$|^integrations\//.test(target)
    return isBuilt || existsSync(join(this.root, target)) ? posix.basename(target) : path
  }

  #resolve(file, path) {
    const targets = [posix.join(file, '..', path), path].map((target) => target.replace(/\/$/, ''))
    const named = targets.filter((target) => this.#files.has(target))
    if (named.length > 0) return named
    // A folder stands for its files, unless it holds the tests or the programs of many features.
    const folders = targets.filter((target) => !/^(scripts|bench|test(\/support(\/\w+)?)?)$/.test(target))
    const below = folders.flatMap((folder) => this.#filesBelow(folder))
    const programs = file.startsWith('test/') ? (this.#programs.get(posix.basename(path)) ?? []) : []
    return [...below.filter((each) => !/\.(test|suite)\.ts$/.test(each)), ...programs]
  }

  #filesBelow(folder) {
    return existsSync(join(this.root, folder)) ? this.all.filter((file) => file.startsWith(`${folder}/`)) : []
  }
}
