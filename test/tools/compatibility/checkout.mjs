// Creates a checkout of a release in which the product is replaced by the current build.
import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseSync } from 'rolldown/utils'
import { PORT, REDIS_RECOUNT } from './test-files.mjs'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
/** Like the port, this file names folders of the build, which may move. */
const API_PAGES = 'scripts/api-reference/pages.mjs'
/** Tests that check the version or the entry points read `package.json`. The source is no contract, so it stays. */
const FROM_CURRENT = ['package.json', PORT, REDIS_RECOUNT, API_PAGES]
const DEPENDENCIES = ['node_modules', 'test/optional/node_modules']

/** @param {string} commit @param {string} folder */
export function extractRelease(commit, folder) {
  const archive = join(folder, 'release.tar')
  try {
    execFileSync('git', ['archive', `--output=${archive}`, commit], { cwd: ROOT })
  } catch (cause) {
    throw new Error(`Could not read commit ${commit}. In a shallow clone, run "git fetch --unshallow".`, { cause })
  }
  execFileSync('tar', ['-xf', archive], { cwd: folder })
  rmSync(archive)
}

/**
 * Copies the build instead of linking it. Node resolves links, so some imports would otherwise leave the checkout.
 * @param {string} folder
 */
export function installCurrentBuild(folder) {
  for (const path of FROM_CURRENT) cpSync(join(ROOT, path), join(folder, path))
  cpSync(process.env.HOLDFAST_DIST ?? join(ROOT, 'dist'), join(folder, 'dist'), { recursive: true })
  for (const path of DEPENDENCIES) if (existsSync(join(ROOT, path))) symlinkSync(join(ROOT, path), join(folder, path))
}

/** Unlike an alias, an export in the file also works for child processes and `tsc`. */
function addExport(module, line, isType = false) {
  mkdirSync(dirname(module), { recursive: true })
  for (const extension of isType ? ['.d.ts'] : ['.js', '.d.ts']) appendFileSync(module + extension, `\n${line}\n`)
}

/**
 * Re-exports each moved module from its old path.
 * @param {string} folder @param {Readonly<Record<string, readonly string[]>>} moved
 */
export function restoreMovedModules(folder, moved) {
  const source = join(folder, 'dist/src')
  const modules = readdirSync(source, { recursive: true, encoding: 'utf8' }).flatMap((path) =>
    path.endsWith('.js') ? path.replaceAll('\\', '/').slice(0, -'.js'.length) : [],
  )
  for (const [from, targets] of Object.entries(moved))
    for (const target of targets) {
      const found = modules.filter((module) => (target.endsWith('/') ? module.startsWith(target) : module === target))
      if (found.length === 0)
        throw new Error(`moved-modules.mjs maps '${from}' to '${target}', which is not in the build.`)
      for (const module of found) {
        const old = from + module.slice(target.length)
        addExport(join(source, old), `export * from './${posix.relative(posix.dirname(old), module)}.js'`)
      }
    }
}

/**
 * Applies the port's renames to the build, for scripts that load a module themselves. A child process does so, because
 * Node 20 cannot load the port's TypeScript.
 * @param {string} folder
 */
export function restoreRenamedExports(folder) {
  const { staticExports } = parseSync(PORT, readFileSync(join(folder, PORT), 'utf8')).module
  for (const { moduleRequest, importName, exportName, isType } of staticExports.flatMap(({ entries }) => entries)) {
    if (importName.name === null || importName.name === exportName.name) continue
    const { dir, name, base } = posix.parse(moduleRequest.value.slice('#'.length))
    addExport(join(folder, dir, name), `export { ${importName.name} as ${exportName.name} } from './${base}'`, isType)
  }
}
