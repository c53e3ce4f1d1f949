// Creates a checkout of a release in which the product is replaced by the current build.
import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs'
import { join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
/** Tests that check the version or the entry points read `package.json`, so it belongs to the product. */
const PRODUCT = ['package.json', 'src', 'workers']
/** These helpers assert nothing, and the current versions replace those of the release. */
const HELPERS = [
  // In 0.9.0 it leaks a connection per test, which adds up in a shared process.
  'test/support/reuse/thread-host.mjs',
  // In 0.9.0 its imitation of Redis answers every GET with 1, so the peers cannot elect a lookout.
  'test/support/virtual-fleet.ts',
]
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
  for (const path of PRODUCT) {
    rmSync(join(folder, path), { recursive: true })
    cpSync(join(ROOT, path), join(folder, path), { recursive: true })
  }
  cpSync(process.env.HOLDFAST_DIST ?? join(ROOT, 'dist'), join(folder, 'dist'), { recursive: true })
  // A test requires the page to name every route, including new ones. The check of public names finds a removed route.
  for (const path of [...HELPERS, 'docs/reference/dashboard-api.md']) cpSync(join(ROOT, path), join(folder, path))
  for (const path of DEPENDENCIES) if (existsSync(join(ROOT, path))) symlinkSync(join(ROOT, path), join(folder, path))
}

/**
 * Re-exports each moved module from its old path. Unlike an alias, a file also works for child processes and `tsc`.
 * @param {string} folder @param {Readonly<Record<string, readonly string[]>>} moved
 */
export function restoreMovedModules(folder, moved) {
  const source = join(folder, 'dist/src')
  for (const [from, targets] of Object.entries(moved)) {
    mkdirSync(join(source, posix.dirname(from)), { recursive: true })
    for (const target of targets) {
      if (!existsSync(join(source, `${target}.js`)))
        throw new Error(`moved-modules.mjs maps '${from}' to '${target}', which is not in the build.`)
      const line = `\nexport * from './${posix.relative(posix.dirname(from), target)}.js'\n`
      for (const extension of ['.js', '.d.ts']) appendFileSync(join(source, from + extension), line)
    }
  }
}
