// Runs another built checkout as one side of a scenario, in its own process. Our scenarios are copied next to symlinks
// to its build, so that they and their child processes import that build.
import { execFileSync, fork } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, symlinkSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

const bench = fileURLToPath(new URL('.', import.meta.url))

/** Returns the short commit hash, with a plus suffix if the checkout has uncommitted product changes. */
export function commitOf(checkout) {
  const git = (...args) => execFileSync('git', args, { cwd: checkout, encoding: 'utf8', stdio: 'pipe' }).trim()
  try {
    return `${git('rev-parse', '--short', 'HEAD')}${git('status', '--porcelain', 'src', 'workers') === '' ? '' : '+'}`
  } catch {
    return 'unknown'
  }
}

/** `folder` is an empty folder for the copy. */
export function sideOfCheckout(checkout, folder) {
  cpSync(bench, join(folder, 'bench'), { recursive: true, filter: (path) => basename(path) !== 'node_modules' })
  for (const name of ['dist', 'node_modules', 'package.json']) symlinkSync(resolve(checkout, name), join(folder, name))
  let running = null
  return {
    name: 'holdfast',
    version: commitOf(checkout),
    settings: 'the same scenario and options, each build in its own process',
    async run({ server, ...options }) {
      running ??= start(folder)
      const { child, exited } = running
      child.send({ options, server: server && { url: server.url, pid: server.pid } })
      const [result] = await Promise.race([once(child, 'message'), exited.then(() => [null])])
      if (result === null) throw new Error(`the scenario failed on the build in ${checkout}`)
      return result
    },
    /** Ends the process. The next run starts a new one. */
    async stop() {
      if (running?.child.connected) running.child.disconnect()
      await running?.exited
      running = null
    },
  }
}

function start(folder) {
  const child = fork(join(folder, 'bench', 'checkout-side.mjs'), { serialization: 'advanced' })
  return { child, exited: once(child, 'exit') }
}
