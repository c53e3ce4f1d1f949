/**
 * Finds guard markers and plants bugs at them.
 *
 * A marker is a comment on a line of its own, directly above the code that it names: `// @guard NAME` in TypeScript,
 * `-- @guard NAME` in Lua and SQL. A mutant applies one of these changes to that code:
 *
 * - `drop` removes the statement. In SQL it removes the clause, so the clause needs a line of its own.
 * - `true` and `false` force a condition. In Lua this is the condition of the `if`. In TypeScript it is the first
 *   conditional expression (`a ? b : c`) in the statement, else the condition of the `if`, else the returned value.
 *
 * @typedef {{ guard: string, change: 'drop' | 'true' | 'false', file: string, store?: string, test: string }} Mutant
 */
import { cpSync, existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseAst } from 'rolldown/parseAst'
import { readText, writeTexts } from '../../../scripts/texts.mjs'

export const root = fileURLToPath(new URL('../../..', import.meta.url))
const compiled = join(root, '.compiled')
const MARKER = /^ *(?:\/\/|--) @guard (\S+)\n/gm

/** Every marker in the source, with the path of its file. */
export function findMarkers() {
  return ['src', 'workers']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)),
    )
    .filter((file) => /\.(ts|lua|sql)$/.test(file))
    .flatMap((file) => [...readText(join(root, file)).matchAll(MARKER)].map(([, guard]) => ({ guard, file })))
}

/** The syntax nodes of a tree, parents first. Blocks are skipped unless `entersBlocks` is set. */
function* nodesOf(node, entersBlocks) {
  if (node === null || typeof node !== 'object' || (node.type === 'BlockStatement' && !entersBlocks)) return
  if (typeof node.type === 'string') yield node
  for (const child of Object.values(node)) yield* nodesOf(child, entersBlocks)
}

function changeJavaScript(text, offset, change) {
  const [code] = [...nodesOf(parseAst(text), true)]
    .filter(({ start }) => start >= offset)
    .sort((one, other) => one.start - other.start)
  const replace = ({ start, end }, replacement) => text.slice(0, start) + replacement + text.slice(end)
  if (change === 'drop') return replace(code, ';')
  const conditional = [...nodesOf(code, false)].find(({ type }) => type === 'ConditionalExpression')
  const condition = conditional?.test ?? code.test ?? (code.type === 'ReturnStatement' ? code.argument : null)
  if (condition === null) throw new Error('the marked statement has no condition')
  return replace(condition, change)
}

/** A Lua statement or SQL clause: one line, the lines indented below it, and the line that closes them. */
const STATEMENT = /^( *)\S.*\n(?:(?:\1 .*\n|\1else.*\n)+(?:\1(?:end\b|[)}]).*\n)?)?/
const LUA_CONDITION = /^( *(?:else)?if )[\s\S]+?(\sthen\b)/

function changeLuaOrSql(text, offset, change) {
  const [pattern, replacement] = change === 'drop' ? [STATEMENT, ''] : [LUA_CONDITION, `$1${change}$2`]
  const rest = text.slice(offset)
  if (!pattern.test(rest)) throw new Error(`the marked line does not fit the change "${change}"`)
  return text.slice(0, offset) + rest.replace(pattern, replacement)
}

/** Returns the mutated text of `file`. For TypeScript this is the compiled module, which keeps its comments. */
export function mutate({ guard, change }, file) {
  const isTypeScript = file.endsWith('.ts')
  const text = readText(isTypeScript ? join(compiled, file.replace(/\.ts$/, '.js')) : join(root, file))
  const marker = [...text.matchAll(MARKER)].find(([, name]) => name === guard)
  if (marker === undefined) throw new Error('the marker is missing from the build; run "npm run build"')
  const mutated = (isTypeScript ? changeJavaScript : changeLuaOrSql)(text, marker.index + marker[0].length, change)
  // Throws if the change has broken the syntax.
  if (isTypeScript) parseAst(mutated)
  return mutated
}

/** Copies the compiled modules to `folder`. */
export function copyBuild(folder) {
  cpSync(compiled, folder, { recursive: true, filter: (path) => !/\.(map|d\.ts)$/.test(path) })
}

/** Plants a bug in the copy of the build in `folder`. Returns a function that removes the bug. */
export function plant(mutant, folder, markers) {
  const { file } = markers.find(({ guard }) => guard === mutant.guard)
  const text = mutate(mutant, file)
  if (!file.endsWith('.ts')) {
    writeTexts(root, folder, { [file]: text })
    return () => writeTexts(root, folder)
  }
  const module = file.replace(/\.ts$/, '.js')
  writeFileSync(join(folder, module), text)
  return () => cpSync(join(compiled, module), join(folder, module))
}

/**
 * Checks that markers and mutants match one to one, and that every mutant can be planted.
 * @param {readonly Mutant[]} mutants
 * @returns {string[]} one message per problem
 */
export function findProblems(mutants) {
  const markers = findMarkers()
  const problems = []
  for (const { guard, file } of markers) {
    const count = mutants.filter((mutant) => mutant.guard === guard).length
    if (count !== 1) problems.push(`${guard}: expected one mutant for the marker in ${file}, found ${count}`)
  }
  for (const mutant of mutants) {
    const { guard, file } = mutant
    try {
      const found = markers.filter((marker) => marker.guard === guard)
      if (found.length !== 1) throw new Error(`expected one marker in the source, found ${found.length}`)
      if (!existsSync(join(root, file))) throw new Error(`${file} does not exist`)
      mutate(mutant, found[0].file)
    } catch (error) {
      problems.push(`${guard}: ${error.message}`)
    }
  }
  return problems
}
