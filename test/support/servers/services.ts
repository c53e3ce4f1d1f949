/**
 * Finds the servers and tools for the tests, once per run. It tries a local program, then a container, then (on Debian
 * as root) a package. If all three fail it throws, so Linux never skips the tests of a store.
 * Containers come before packages because they do not change the machine. They use the host network and the same folder
 * paths, so ports, restarts, freezing, the test clock and power cuts work as with local programs.
 */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { requirePosix, UnavailableError } from '../platform.ts'
import { containers } from './container.ts'

export type Place =
  | { readonly kind: 'local'; readonly program: string }
  | { readonly kind: 'container'; readonly program: string; readonly image: string }

export interface Services {
  readonly redis: Place
  readonly postgres: Place
  // `npm test` must pass without the following programs.
  readonly compiler?: Place
  readonly chromium?: Place
  readonly ffmpeg?: Place
  readonly python?: Place
}

/** The interface through which the search inspects and changes the machine. */
export interface Environment {
  /** The entries of a folder, or none if it does not exist. */
  names(folder: string): Promise<readonly string[]>
  /** The output of `program flag`, or null if the program does not exist. */
  version(program: string, flag: string): Promise<string | null>
  /** Why containers cannot run, or null if they can. */
  containerProblem(): Promise<string | null>
  /** Why packages cannot be installed, or null if they can. */
  packageProblem(): Promise<string | null>
  /** Installs packages without starting system services. */
  install(packages: readonly string[]): Promise<void>
}

interface Need {
  readonly what: string
  /** A folder in a path may be a pattern: `*` stands for a version, and the newest comes first. */
  readonly programs: readonly string[]
  /** The flag that prints the version. Default `--version`. */
  readonly flag?: string
  /** Why this version is unsuitable, or null if it is fine. */
  problem(version: string): string | null
  /** The container image, or null if a container cannot provide the service. */
  readonly image: string | null
  readonly packages: readonly string[]
}

const OLDEST_REDIS = 7
const OLDEST_POSTGRES = 13
const OLDEST_FFMPEG = 5.1

/** PgBouncer, promtool and amtool are always local programs, which their few tests find with `findService`. */
type ServiceName = keyof Services | 'pgbouncer' | 'promtool' | 'amtool'

const NEEDS: Readonly<Record<ServiceName, Need>> = {
  redis: {
    what: 'a Redis server of version 7 or later',
    programs: ['redis-server', 'valkey-server'],
    problem: (version) => {
      const major = Number(/\bv=(\d+)\./.exec(version)?.[1])
      return major >= OLDEST_REDIS ? null : `is too old (${version.slice(0, 40)})`
    },
    image: 'redis:7',
    packages: ['redis-server'],
  },
  postgres: {
    what: 'a PostgreSQL server of version 13 or later',
    // Systems that keep several versions leave them off the PATH.
    programs: [
      'postgres',
      '/usr/lib/postgresql/*/bin/postgres',
      '/usr/pgsql-*/bin/postgres',
      '/opt/homebrew/opt/postgresql@*/bin/postgres',
    ],
    problem: (version) => {
      const major = Number(/\(PostgreSQL\) (\d+)/.exec(version)?.[1])
      return major >= OLDEST_POSTGRES ? null : `is too old (${version.slice(0, 40).trim()})`
    },
    image: 'postgres:16',
    packages: ['postgresql'],
  },
  compiler: {
    what: 'a C compiler (it builds the clock and the power cut that tests load into servers)',
    programs: ['cc', 'gcc', 'clang'],
    problem: () => null,
    image: 'gcc:13',
    packages: ['gcc', 'libc6-dev'],
  },
  chromium: {
    what: 'Chromium (it opens the dashboard), or its path in HOLDFAST_CHROMIUM',
    programs: [
      ...(process.env.HOLDFAST_CHROMIUM ? [process.env.HOLDFAST_CHROMIUM] : []),
      ...['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'microsoft-edge'],
      ...(process.platform === 'darwin' ? ['/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'] : []),
    ],
    problem: () => null,
    image: null,
    packages: ['chromium'],
  },
  ffmpeg: {
    what: 'ffmpeg 5.1 or later with libx264, and its ffprobe (the media tests transcode videos)',
    programs: ['ffmpeg'],
    flag: '-version',
    problem: (version) => {
      // A development build has no version number.
      if (Number(/^ffmpeg version n?(\d+\.\d+)/.exec(version)?.[1]) < OLDEST_FFMPEG) return 'is too old'
      return version.includes('--enable-libx264') ? null : 'was built without libx264'
    },
    image: null,
    packages: ['ffmpeg'],
  },
  python: {
    what: 'Python 3.10 or later (it runs the models of holdfast/python)',
    programs: ['python3'],
    problem: () => null,
    image: null,
    packages: ['python3'],
  },
  pgbouncer: {
    what: 'PgBouncer',
    programs: ['pgbouncer', '/usr/sbin/pgbouncer'],
    problem: () => null,
    image: null,
    packages: ['pgbouncer'],
  },
  promtool: {
    what: "Prometheus's promtool (it evaluates the alert rules)",
    programs: ['promtool'],
    problem: () => null,
    image: null,
    packages: ['prometheus'],
  },
  amtool: {
    what: "Alertmanager's amtool (it checks the Alertmanager configuration)",
    programs: ['amtool'],
    problem: () => null,
    image: null,
    packages: ['prometheus-alertmanager'],
  },
}

/** Uses the first method that works. Otherwise throws an error that explains why each failed. */
export async function findService(name: ServiceName, surroundings: Environment = thisMachine): Promise<Place> {
  const need = NEEDS[name]
  const local = await findLocal(need, surroundings)
  if (typeof local !== 'string') return local
  const { image } = need
  const noContainer = image === null ? null : await surroundings.containerProblem()
  if (image !== null && noContainer === null) return { kind: 'container', program: need.programs[0] ?? '', image }
  const noPackage = (await surroundings.packageProblem()) ?? (await installProblem(need, surroundings))
  if (noPackage === null) {
    const installed = await findLocal(need, surroundings)
    if (typeof installed !== 'string') return installed
    throw missing(need, { local, noContainer, noPackage: `was installed, and then: ${installed}` })
  }
  throw missing(need, { local, noContainer, noPackage })
}

async function findLocal(need: Need, surroundings: Environment): Promise<Place | string> {
  const { programs, flag = '--version', problem } = need
  const problems: string[] = []
  for (const name of programs) {
    const found = await matches(name, surroundings)
    if (found.length === 0) problems.push(`${name} is not there`)
    for (const program of found) {
      const version = await surroundings.version(program, flag)
      const wrong = version === null ? 'is not there' : problem(version)
      if (wrong === null) return { kind: 'local', program }
      problems.push(`${program} ${wrong}`)
    }
  }
  return problems.join(', ')
}

/** Expands `*` in a path to version numbers, highest first. */
async function matches(pattern: string, surroundings: Environment): Promise<readonly string[]> {
  const [, folder, before, after, rest] = /^(.*\/)([^/*]*)\*([^/]*)\/(.*)$/.exec(pattern) ?? []
  if (folder === undefined || before === undefined || after === undefined || rest === undefined) return [pattern]
  const names = await surroundings.names(folder)
  const numberOf = (name: string): number => Number.parseFloat(name.slice(before.length))
  return names
    .filter((name) => name.startsWith(before) && name.endsWith(after) && numberOf(name) > 0)
    .sort((a, b) => numberOf(b) - numberOf(a))
    .map((name) => join(folder, name, rest))
}

async function installProblem({ packages }: Need, surroundings: Environment): Promise<string | null> {
  try {
    await surroundings.install(packages)
    return null
  } catch (error) {
    return `failed: ${error instanceof Error ? error.message : String(error)}`
  }
}

interface Problems {
  readonly local: string
  /** null: a container would not help. */
  readonly noContainer: string | null
  readonly noPackage: string
}

function missing({ what, programs, image, packages }: Need, { local, noContainer, noPackage }: Problems): Error {
  return new Error(
    [
      `The tests need ${what}. Any of these gives it to them:`,
      `- ${programs[0]} on the PATH (now: ${local});`,
      ...(noContainer === null ? [] : [`- a Docker engine, for the image ${image} (now: ${noContainer});`]),
      `- Debian or Ubuntu as root, for apt-get install ${packages.join(' ')} (now: ${noPackage}).`,
    ].join('\n'),
  )
}

const run = promisify(execFile)
const POLICY = '/usr/sbin/policy-rc.d'

const thisMachine: Environment = {
  names: (folder) => readdir(folder).catch(() => []),
  version: async (program, flag) => {
    try {
      return (await run(program, [flag])).stdout
    } catch {
      return null
    }
  },
  containerProblem: async () => {
    try {
      await containers().getContainerRuntimeClient()
      return null
    } catch (error) {
      return error instanceof Error ? error.message : String(error)
    }
  },
  packageProblem: async () => {
    if (!existsSync('/etc/debian_version')) return 'this is neither'
    return process.getuid?.() === 0 ? null : 'not root'
  },
  install: async (packages) => {
    // Debian packages run this script before starting a service. Exit code 101 forbids the start.
    const isOurs = !existsSync(POLICY)
    if (isOurs) await writeFile(POLICY, '#!/bin/sh\nexit 101\n', { mode: 0o755 })
    try {
      const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
      await run('apt-get', ['update', '-q'], { env })
      await run('apt-get', ['install', '-y', '-q', '--no-install-recommends', ...packages], { env })
    } finally {
      if (isOurs) await rm(POLICY, { force: true })
    }
  },
}

/** The test command stores its result in this variable for all processes of the run. */
const DECIDED = 'HOLDFAST_TEST_SERVICES'

const found = new Map<keyof Services, Promise<Place>>()

/** macOS uses only installed programs, because its containers do not share the host's network and processes. */
async function findOnThisMachine(name: keyof Services): Promise<Place> {
  if (process.platform === 'linux') return findService(name)
  requirePosix('test servers and browsers')
  const local = await findLocal(NEEDS[name], thisMachine)
  if (typeof local === 'string') throw new UnavailableError(`needs ${NEEDS[name].what}`)
  return local
}

/** Where this run takes a service from. */
export function service(name: keyof Services): Promise<Place> {
  if (process.env.HOLDFAST_TEST_SET === 'core' && name !== 'redis' && name !== 'postgres')
    throw new Error(`"npm test" must pass without ${name}. Move this file to another set in test/projects.ts.`)
  const decided = (JSON.parse(process.env[DECIDED] ?? '{}') as Partial<Services>)[name]
  const place = found.get(name) ?? (decided === undefined ? findOnThisMachine(name) : Promise.resolve(decided))
  found.set(name, place)
  return place
}

/** Finds all services for a set of tests. Test files run in parallel, so they cannot install packages themselves. */
export async function findServices(set: string, surroundings: Environment = thisMachine): Promise<Services> {
  return {
    redis: await findService('redis', surroundings),
    postgres: await findService('postgres', surroundings),
    ...(set !== 'core' && {
      compiler: await findService('compiler', surroundings),
      chromium: await findService('chromium', surroundings),
      ffmpeg: await findService('ffmpeg', surroundings),
      python: await findService('python', surroundings),
    }),
  }
}
