// Some peers need a newer Node. In that case the whole run, including our side, restarts on Node 24 from the `node`
// package in bench/package.json.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { SERVERS } from './options.mjs'
import { installPeers } from './setup.mjs'

const NEWER = fileURLToPath(new URL('./node_modules/node/bin/node', import.meta.url))
const NEEDED_MAJOR = 22

/** CPU time is measured on one Node for both servers. SQLite's native driver is built for the installed Node only. */
export function needsNewerNode({ store, scenario, peer = '' }) {
  const measuresCpu = ['everyday', 'cold-producer', 'media'].includes(scenario)
  const isNeeded = measuresCpu ? store in SERVERS : peer.startsWith('graphile-worker')
  return isNeeded && Number(process.versions.node.split('.')[0]) < NEEDED_MAJOR
}

/** Reruns this command on Node 24 and exits with its status. */
export async function runOnNewerNode() {
  installPeers()
  const child = spawn(NEWER, [...process.execArgv, ...process.argv.slice(1)], { stdio: 'inherit' })
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => child.kill(signal))
  const [code] = await once(child, 'exit')
  process.exit(code ?? 1)
}
