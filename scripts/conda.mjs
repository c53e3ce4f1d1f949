// Installs a server or a tool from conda-forge with micromamba on first use, and caches it outside the repository.
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

const PROGRAMS = { postgresql: 'postgres', seaweedfs: 'weed' }
// PostgreSQL refuses to run as root, and the account that runs it instead cannot read root's home directory.
const systemCache = process.getuid?.() === 0 ? '/var/cache' : (process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'))
const cache = process.env.HOLDFAST_SERVERS_CACHE ?? join(systemCache, 'holdfast-test-servers')

/** Returns the path of the program of a conda-forge package such as `postgresql=18`, installed with `others`. */
export function install(conda, ...others) {
  const [name] = conda.split('=')
  const prefix = join(cache, [conda.replace('=', '-'), ...others].join('-'))
  // Written last, so that an interrupted install is repeated.
  const marker = join(prefix, '.installed')
  if (!existsSync(marker)) {
    console.log(`> installing ${conda} into ${prefix}`)
    rmSync(prefix, { recursive: true, force: true })
    mkdirSync(cache, { recursive: true })
    const args = ['create', '--quiet', '--yes', '--prefix', prefix, '--override-channels', '-c', 'conda-forge', conda]
    const { status, error } = spawnSync('micromamba', [...args, ...others], { stdio: 'inherit' })
    if (error) throw new Error(`could not run micromamba (${error.code}); install it and add it to the PATH`)
    if (status !== 0) throw new Error(`micromamba could not install ${conda}`)
    writeFileSync(marker, '')
  }
  return join(prefix, 'bin', PROGRAMS[name] ?? name)
}
