// The hosts of a case. Each is a network namespace with one link to the sandbox, which routes between them. The sandbox
// has no other link, so no packet can leave it. Names resolve only through a private hosts file.
import { execFile, spawn } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { promisify } from 'node:util'

const MAX_HOSTS = 40
const addressOf = (index) => `10.77.0.${index}`
const ROUTER = addressOf(1)
export const SUBNET = `${addressOf(0)}/24`
export const ADDRESSES = Array.from({ length: MAX_HOSTS }, (_, index) => addressOf(index + 2))

export const run = async (program, args, options) => (await promisify(execFile)(program, args, options)).stdout.trim()
const shell = (...lines) => run('sh', ['-ec', lines.join('\n')])

const addresses = new Map([['localhost', '127.0.0.1']])
let hostCount = 0

/** Makes a name resolve to a host from now on, as a DNS change does. */
export function pointName(name, { address }) {
  addresses.set(name, address)
  // All addresses are padded to one length, so the file is overwritten in place and no reader finds it empty.
  const lines = [...addresses].map(([each, itsAddress]) => `${itsAddress.padEnd(15)} ${each}\n`)
  writeFileSync('/run/hosts', lines.join(''), { flag: 'r+' })
}

/** Turns the sandbox into a router with private files. */
export async function openRouter() {
  const hasRoutes = readFileSync('/proc/net/route', 'utf8').trim().includes('\n')
  if (process.pid !== 1 || hasRoutes) throw new Error('A case needs its own namespaces. Run "npm run test:network".')
  await shell('mount -t tmpfs -o mode=1777 tmpfs /run', 'mount -t tmpfs -o mode=1777 tmpfs /dev/shm')
  process.env.TMPDIR = '/run'
  for (const [file, text] of Object.entries({ hosts: '', 'nsswitch.conf': 'hosts: files\n', 'resolv.conf': '' })) {
    writeFileSync(`/run/${file}`, text)
    if (existsSync(`/etc/${file}`)) await run('mount', ['--bind', `/run/${file}`, `/etc/${file}`])
  }
  await shell('ip link set lo up', `ip address add ${ROUTER}/32 dev lo`, 'echo 1 > /proc/sys/net/ipv4/ip_forward')
}

export class Host {
  isGone = false

  static async create(name) {
    const [address, link] = [ADDRESSES[hostCount], `link${hostCount}`]
    hostCount += 1
    await shell(
      `ip netns add ${name}`,
      `ip link add ${link} up type veth peer name eth0 netns ${name}`,
      `ip route add ${address}/32 dev ${link}`,
      `ip -n ${name} link set lo up`,
      `ip -n ${name} link set eth0 up`,
      `ip -n ${name} address add ${address}/32 dev eth0`,
      `ip -n ${name} route add ${SUBNET} via ${ROUTER} dev eth0 onlink`,
    )
    return new Host(name, address)
  }

  constructor(name, address) {
    Object.assign(this, { name, address, folder: `/run/${name}` })
    mkdirSync(this.folder)
    pointName(name, this)
  }

  /** Runs a command to its end, and returns its output. */
  run(command) {
    return run('nsenter', this.#entering(command), { cwd: this.folder })
  }

  start(command, options = { stdio: 'ignore' }) {
    return spawn('nsenter', this.#entering(command), { cwd: this.folder, ...options })
  }

  /** Returns the two ports of each TCP connection in this state, such as `established`. */
  async connections(state) {
    // Powering off also kills this command.
    const output = await this.run(['ss', '-Htn', 'state', state]).catch((error) =>
      this.isGone ? '' : Promise.reject(error),
    )
    const lines = output.split('\n').filter(Boolean)
    return lines.map((line) => {
      const [port, peerPort] = [...line.matchAll(/:(\d+)/g)].map(([, digits]) => Number(digits))
      return { port, peerPort }
    })
  }

  /** Kills the processes of this host, including those that its servers have forked. */
  async powerOff() {
    this.isGone = true
    // A process can exit between the listing and its signal.
    await shell(`for pid in $(ip netns pids ${this.name}); do kill -KILL $pid 2>/dev/null || true; done`)
  }

  #entering(command) {
    return [`--net=/run/netns/${this.name}`, ...command]
  }
}
