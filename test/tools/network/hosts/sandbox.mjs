// Runs one case in its own network, mount, IPC and process namespaces. The case is their first process. When it exits,
// the kernel ends its other processes, and removes its hosts, packet rules and files.
import { spawn, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { COLLECT_LESS } from '../../../support/tuning.mjs'

const CASE_PROCESS = fileURLToPath(new URL('../case-process.mjs', import.meta.url))
const CASE_LIMIT_MS = 420_000
/** The two signals end the namespaces even if this process is killed. */
const UNSHARE = '--pdeathsig KILL unshare --net --mount --ipc --pid --fork --kill-child --mount-proc'.split(' ')
const env = { HOLDFAST_LOG: 'silent', ...process.env, PATH: `${process.env.PATH}:/usr/sbin:/sbin` }

export const isInstalled = (program) => spawnSync('sh', ['-c', `command -v ${program}`], { env }).status === 0

/** Returns what this machine lacks to run any case, or null. */
export function findMissingSupport() {
  if (process.platform !== 'linux') return 'Linux'
  if (process.getuid() !== 0) return 'root'
  const packages = { nft: 'nftables', ip: 'iproute2', ss: 'iproute2', setpriv: 'util-linux', nsenter: 'util-linux' }
  for (const [program, name] of Object.entries(packages)) if (!isInstalled(program)) return name
  const trial = "ip link add one type veth peer name other && nft 'add table ip trial'"
  const { status } = spawnSync('setpriv', [...UNSHARE, 'sh', '-c', trial], { env })
  return status === 0 ? null : 'the right to create network namespaces with nftables rules'
}

/** Resolves with the result of the case. A case that ends without a result breaks the rule `setup`. */
export function runInSandbox(request) {
  const command = [...UNSHARE, process.execPath, ...COLLECT_LESS, CASE_PROCESS, JSON.stringify(request)]
  const options = { env, stdio: ['ignore', 'inherit', 'inherit', 'ipc'], timeout: CASE_LIMIT_MS, killSignal: 'SIGKILL' }
  const child = spawn('setpriv', command, options)
  return new Promise((resolve) => {
    child.once('message', resolve)
    child.once('close', (code, signal) =>
      resolve({ broken: [{ rule: 'setup', violations: [`the case ended with ${signal ?? code}`] }] }),
    )
  })
}
