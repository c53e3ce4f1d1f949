/**
 * Builds an earlier release from its commit, with the dependencies that are installed now. Only those builds need
 * `@jridgewell/sourcemap-codec`.
 */
import { execFile } from 'node:child_process'
import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const BUILD_INPUTS = ['src', 'workers', 'scripts', 'package.json', 'tsconfig*.json', '*.config.*']
const run = promisify(execFile)

/** Returns the path of the release's `dist` inside `folder`. */
export async function buildRelease(commit: string, folder: string): Promise<string> {
  const archive = join(folder, 'source.tar')
  await run('git', ['archive', `--output=${archive}`, commit, ...BUILD_INPUTS], { cwd: ROOT }).catch((cause) => {
    throw new Error(`Could not read commit ${commit}. In a shallow clone, run "git fetch --unshallow".`, { cause })
  })
  await run('tar', ['-xf', archive], { cwd: folder })
  await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'))
  await run(process.execPath, ['scripts/build.mjs'], { cwd: folder })
  return join(folder, 'dist')
}
