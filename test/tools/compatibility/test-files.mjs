// Reads the tests of a checkout: which files a test uses, and what each file contains apart from its paths.
import { hash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { minifySync, parseSync, transformSync } from 'rolldown/utils'

export const PORT = 'test/support/port.ts'
/** Checks the layout of the Redis keys, so it must belong to the build that writes them. */
export const REDIS_RECOUNT = 'test/support/redis/recount/recount.ts'
/** Tests also run the code in the manual and the examples, and use the repository's scripts. */
const INPUTS = ['test', 'docs', 'examples', 'scripts', 'bench']
const SCRIPT = /\.[cm]?[jt]s$/
/** A whole string, or the part of a template before its first placeholder. */
const PATH = /(?<=['"`])#?[\w./-]+(?=['"`]|\$\{)/g
/** Paths in the build and the dependencies, which a fresh checkout lacks. */
const GENERATED = /^(#?dist|node_modules)(\/|$)|^src\/.*\.js$/
const INTERNAL = /^#dist\/|\.\.\/(dist|src|workers)\/|\/port\.ts$/
/** The chaos files of 1.1.0 list their stores with `Object.entries`. Remove this rule once 1.2.0 is the previous release. */
const withAllStores = (code) =>
  code.replace(/import\{storesToRun\}from"[^"]+";/, '').replaceAll('storesToRun(', 'Object.entries(')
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

  /** Returns the names that a file imports from the port, or from modules that are no entry points. */
  internalsOf(file) {
    if (!this.#files.has(file) || !SCRIPT.test(file)) return []
    const { staticImports } = parseSync(file, readFileSync(join(this.root, file), 'utf8')).module
    return staticImports.flatMap(({ moduleRequest: { value: from }, entries }) =>
      this.#isInternal(from)
        ? entries.map(({ importName, localName, isType }) => ({
            name: importName.name ?? localName.value,
            from,
            isType,
          }))
        : [],
    )
  }

  /** Returns these files, and all that they name, directly or through others. In doubt, a file counts as used. */
  usedBy(files) {
    const used = new Set(files.filter((file) => this.#files.has(file)))
    for (const user of used)
      for (const file of this.#read(user).names) if (file !== PORT && file !== REDIS_RECOUNT) used.add(file)
    return [...used]
  }

  #isInternal(specifier) {
    return INTERNAL.test(specifier) && !this.#entryPoints.some((path) => specifier.endsWith(path))
  }

  #read(file) {
    if (!this.#contents.has(file)) {
      const text = readFileSync(join(this.root, file), 'utf8')
      const { code, names } = SCRIPT.test(file) ? this.#parse(file, text) : { code: text, names: [] }
      this.#contents.set(file, { digest: hash('sha256', code), names })
    }
    return this.#contents.get(file)
  }

  #parse(file, text) {
    const compiled = transformSync(file, text, { tsconfig: false })
    if (compiled.errors.length > 0) throw new Error(`Could not parse ${file}: ${compiled.errors[0].message}`)
    const code = withAllStores(minifySync('script.js', compiled.code, { compress: false, mangle: false }).code)
    const names = (code.match(PATH) ?? []).flatMap((path) => this.#resolve(file, path))
    const { staticImports } = parseSync('script.js', code).module
    const bindings = []
    let body = code
    for (const { start, end, moduleRequest, entries } of staticImports.toReversed()) {
      // A move changes the order of these imports, and may join them. The port may also rename an internal.
      if (!OWN_MODULE.test(moduleRequest.value) || entries.length === 0) continue
      const isInternal = this.#isInternal(moduleRequest.value)
      for (const { importName, localName } of entries)
        bindings.push(`${isInternal ? localName.value : importName.name} as ${localName.value}`)
      body = body.slice(0, start) + body.slice(end)
    }
    return { names, code: `${bindings.sort()}\n${body.replace(PATH, (path) => this.#withoutFolders(file, path))}` }
  }

  #withoutFolders(file, path) {
    // These are usually data, and no move changes them.
    if (['.', './', '..'].includes(path)) return path
    const target = posix.join(path.startsWith('.') ? posix.dirname(file) : '.', path)
    return GENERATED.test(target) || existsSync(join(this.root, target)) ? posix.basename(target) : path
  }

  #resolve(file, path) {
    // The files of a packed tarball are in the folder `package`.
    const targets = [posix.join(file, '..', path), path.replace(/^package\//, '')].map((target) =>
      target.replace(/\/$/, ''),
    )
    const named = targets.filter((target) => this.#files.has(target))
    if (named.length > 0) return named
    // A folder of the manual, of an example or of a test's own data stands for its files.
    const isOwn = (folder) => !file.startsWith('test/support/') && folder.startsWith(`${posix.dirname(file)}/`)
    const below = targets
      .filter((folder) => (/^(docs|examples)\b/.test(folder) || isOwn(folder)) && existsSync(join(this.root, folder)))
      .flatMap((folder) => this.all.filter((each) => each.startsWith(`${folder}/`)))
    const programs =
      file.startsWith('test/') && !path.endsWith('/') ? (this.#programs.get(posix.basename(path)) ?? []) : []
    return below.some((each) => /^test\/.*\.test\.ts$/.test(each)) ? programs : [...below, ...programs]
  }
}
