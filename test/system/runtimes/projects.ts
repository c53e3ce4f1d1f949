/**
 * Installs other runtimes and tools from npm, and the packed package into projects outside the repository. Set
 * HOLDFAST_RUNTIMES_CACHE to a folder to keep the downloads between runs.
 */
import { execFile } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { certificates } from '../../../scripts/certificates.mjs'
import { temporaryFolder } from '../../support/cli.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const HOME = process.env.HOLDFAST_RUNTIMES_CACHE ?? temporaryFolder()
const TOOLS = join(HOME, 'tools/node_modules')
const NODE_PACKAGE = process.platform === 'darwin' ? `node-bin-darwin-${process.arch}` : `node-linux-${process.arch}`

export const tool = (name: string): string => join(TOOLS, '.bin', name)
export const nodeBinary = (major: number): string => join(TOOLS, `node${major}/bin/node`)

export interface Run {
  readonly code: unknown
  readonly stdout: string
  readonly stderr: string
}

/** Runs a program without the variables that npm and Vitest set. A program that does not exit is killed. */
export function run(program: string, args: readonly string[], cwd: string, extra: object = {}): Promise<Run> {
  const own = Object.entries(process.env).filter(([name]) => !/^(npm_|NODE_(OPTIONS|ENV)$|HOLDFAST_)/.test(name))
  const env = { ...Object.fromEntries(own), ...certificates, HOLDFAST_LOG: 'silent', NO_COLOR: '1', ...extra }
  return new Promise((resolve) => {
    const options = { cwd, env, timeout: 280_000, killSignal: 'SIGKILL', maxBuffer: 2 ** 24 } as const
    execFile(program, args, options, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : (error.signal ?? error.code), stdout, stderr }),
    )
  })
}

export async function succeed(...args: Parameters<typeof run>): Promise<string> {
  const { code, stdout, stderr } = await run(...args)
  if (code !== 0) throw new Error(`${args[0]} ${args[1].join(' ')} exited with ${code}:\n${stdout}${stderr}`)
  return stdout
}

async function install(name: string, packages: readonly string[]): Promise<string> {
  const project = join(HOME, name)
  const marker = join(project, '.installed')
  if (existsSync(marker)) return project
  mkdirSync(project, { recursive: true })
  writeFileSync(join(project, 'package.json'), '{"private":true,"allowScripts":{"bun":true,"deno":true}}')
  const scripts = name === 'tools' ? [] : ['--ignore-scripts']
  await succeed('npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', ...scripts, ...packages], project)
  writeFileSync(marker, '')
  return project
}

export async function installTools(): Promise<void> {
  const nodes = [22, 24].map((major) => `node${major}@npm:${NODE_PACKAGE}@${major}`)
  await install('tools', [...nodes, 'bun', 'deno', 'publint', '@arethetypeswrong/cli', 'better-sqlite3@13'])
}

/** Installs tsx, ts-node, Vitest, pnpm and Node 24 next to the package. */
export const createToolProject = (tarball: string): Promise<string> =>
  createProject(
    'parity',
    tarball,
    ['tsx@4', 'ts-node@10', 'typescript@5', 'vitest@4', 'pnpm@10', `node24@npm:${NODE_PACKAGE}@24`],
    [],
  )

/** Returns the path of the tarball. */
export async function pack(): Promise<string> {
  mkdirSync(HOME, { recursive: true })
  await succeed('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', HOME], ROOT)
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as { readonly version: string }
  return join(HOME, `holdfast-${version}.tgz`)
}

/** Creates a project with the package, `packages`, and the files of the given folders next to this file. */
export async function createProject(
  name: string,
  tarball: string,
  packages: readonly string[],
  folders: readonly string[],
): Promise<string> {
  const project = await install(name, [tarball, ...packages])
  // A cached project has an older build.
  const installed = join(project, 'node_modules/holdfast')
  rmSync(join(installed, 'dist'), { recursive: true })
  await succeed('tar', ['-xzf', tarball, '--strip-components=1'], installed)
  for (const folder of folders) cpSync(fileURLToPath(new URL(folder, import.meta.url)), project, { recursive: true })
  return project
}

/** Gives a project the SQLite driver that the repository has built for the current Node, or the prebuilt version 13. */
export function useDriver(project: string, source: 'built' | 'prebuilt'): void {
  const installed = join(project, 'node_modules/better-sqlite3')
  rmSync(installed, { recursive: true, force: true })
  cpSync(join(source === 'built' ? join(ROOT, 'node_modules') : TOOLS, 'better-sqlite3'), installed, {
    recursive: true,
  })
}
