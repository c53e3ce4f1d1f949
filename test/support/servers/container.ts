/**
 * Runs test servers and tools in containers on machines that lack the programs. A container uses our user, the host
 * network and the same folder paths, so it behaves much like a local process.
 */
import { once } from 'node:events'
import { createWriteStream } from 'node:fs'
import { createRequire } from 'node:module'
import { userInfo } from 'node:os'
import { dirname } from 'node:path'
import { isPendingAfter } from '../event.ts'
import type { Account, Launch, ServerCommand } from './server-process.ts'

const PULL_AND_START_MS = 180_000
const LAST_WORDS_MS = 2000

/** Loaded lazily because it is slow. `import()` would fail after a module runner has closed. */
export const containers = (): typeof import('testcontainers') => createRequire(import.meta.url)('testcontainers')

/** Mounts the server's folder and every folder named in its environment. */
function mounts({ folder, env }: Pick<ServerCommand, 'env'> & { readonly folder: string }) {
  const paths = Object.values(env)
    .flatMap((value) => value.split(':'))
    .filter((value) => value.startsWith('/'))
  return [...new Set([folder, ...paths.map(dirname)])].map((path) => ({ source: path, target: path }))
}

/** Images have no passwd entry for our user, and some programs need one. */
const namesOf = ({ uid, gid }: Account): string => `root:x:0:0::/:/bin/sh\nholdfast:x:${uid}:${gid}::/:/bin/sh\n`

function containerOf(image: string, { program, args, env, folder, account }: Tool) {
  const { GenericContainer } = containers()
  const { uid, gid } = account ?? userInfo()
  const names = account === undefined ? [] : [{ content: namesOf(account), target: '/etc/passwd' }]
  return new GenericContainer(image)
    .withCopyContentToContainer(names)
    .withEntrypoint([program])
    .withCommand([...args])
    .withEnvironment({ ...env })
    .withBindMounts(mounts({ folder, env }))
    .withWorkingDir(folder)
    .withNetworkMode('host')
    .withUser(`${uid}:${gid}`)
    .withAutoRemove(false)
    .withStartupTimeout(PULL_AND_START_MS)
}

export interface Tool {
  readonly program: string
  readonly args: readonly string[]
  readonly folder: string
  readonly env: Readonly<Record<string, string>>
  readonly account?: Account
}

/** Runs a tool to its end; rejects when it fails. */
export async function runInContainer(image: string, tool: Tool): Promise<void> {
  const { Wait } = containers()
  const ended = await containerOf(image, tool).withWaitStrategy(Wait.forOneShotStartup()).start()
  await ended.stop({ remove: true })
}

export const launchInContainer =
  (image: string): Launch =>
  async ({ program, args, folder, logPath, env, account }) => {
    const owned = account === undefined ? {} : { account }
    const container = containerOf(image, { program, args, env, folder: folder.path, ...owned })
    const log = createWriteStream(logPath, { flags: 'a' })
    const isLogged = once(log, 'finish')
    const started = await container.withLogConsumer((stream) => stream.pipe(log)).start()
    const { container: client } = await containers().getContainerRuntimeClient()
    const handle = client.getById(started.getId())
    const { State: state } = await handle.inspect()
    let hasExited = false
    const exited = handle.wait().then(async () => {
      await isPendingAfter(isLogged, LAST_WORDS_MS).catch(() => {})
      hasExited = true
      await handle.remove({ force: true })
    })
    return {
      pid: state.Pid,
      exited,
      get hasExited() {
        return hasExited
      },
      signal: async (name) => {
        if (!hasExited) await handle.kill({ signal: name })
      },
      // Affects every process in the container. A frozen container receives no signals.
      signalAll: async (name) => {
        if (hasExited) return
        const { State: now } = await handle.inspect()
        if (name === 'SIGSTOP' && !now.Paused) await handle.pause()
        if (name !== 'SIGSTOP' && now.Paused) await handle.unpause()
        if (name === 'SIGKILL') await handle.kill({ signal: name })
      },
      signalChild: async (pid, name) => {
        const { exitCode, output } = await started.exec(['sh', '-c', `kill -${name.slice('SIG'.length)} ${pid}`])
        if (exitCode !== 0) throw new Error(`process ${pid} of a container took no ${name}: ${output}`)
      },
    }
  }
