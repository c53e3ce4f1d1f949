/**
 * Builds an earlier release from its commit, with the dependencies that are installed now. The builds are cached in
 * `node_modules`, so `npm ci` discards them.
 */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import Database from 'better-sqlite3'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const CACHE = join(ROOT, 'node_modules/.cache/holdfast-releases')
const BUILD_INPUTS = ['src', 'workers', 'scripts', 'package.json', 'tsconfig*.json', '*.config.*']
const run = promisify(execFile)

/** Node has no file locks, so this uses SQLite's. The operating system releases the lock of a process that dies. */
async function withLock(path: string, work: () => Promise<void>): Promise<void> {
  const database = new Database(path, { timeout: 0 })
  const tryLock = (): boolean => {
    try {
      database.exec('BEGIN IMMEDIATE')
      return true
    } catch (error) {
      if (error instanceof Database.SqliteError && error.code === 'SQLITE_BUSY') return false
      throw error
    }
  }
  try {
    while (!tryLock()) await delay(200)
    await work()
  } finally {
    database.close()
  }
}

async function compile(commit: string, folder: string): Promise<void> {
  const archive = join(folder, 'source.tar')
  await run('git', ['archive', `--output=${archive}`, commit, ...BUILD_INPUTS], { cwd: ROOT }).catch((cause) => {
    throw new Error(`Could not read commit ${commit}. In a shallow clone, run "git fetch --unshallow".`, { cause })
  })
  await run('tar', ['-xf', archive], { cwd: folder })
  await symlink(join(ROOT, 'node_modules'), join(folder, 'node_modules'))
  // The release has passed its type check, and the check does not change the output.
  const config = JSON.parse(await readFile(join(folder, 'tsconfig.json'), 'utf8'))
  config.compilerOptions.noCheck = true
  await writeFile(join(folder, 'tsconfig.json'), JSON.stringify(config))
  await run(process.execPath, ['scripts/build.mjs'], { cwd: folder })
}

async function install(commit: string, target: string): Promise<void> {
  // The compiler treats files inside `node_modules` as libraries, so the build runs elsewhere.
  const folder = await mkdtemp(join(tmpdir(), 'holdfast-release-'))
  try {
    await compile(commit, folder)
    // The rename is atomic, so an interrupted build never appears under the name of the commit.
    const partial = `${target}.partial`
    await rm(partial, { recursive: true, force: true })
    for (const name of ['dist', 'package.json']) await cp(join(folder, name), join(partial, name), { recursive: true })
    await rename(partial, target)
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** Returns the path of the release's `dist`, which is next to its `package.json`. Do not write to either. */
export async function buildRelease(commit: string): Promise<string> {
  const target = join(CACHE, commit)
  await mkdir(CACHE, { recursive: true })
  await withLock(`${target}.lock`, async () => {
    if (!existsSync(target)) await install(commit, target)
  })
  return join(target, 'dist')
}
