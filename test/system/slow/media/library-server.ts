/** Runs examples/media-library with its own folders, and records or slows down its ffmpeg commands. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { onTestFinished } from 'vitest'
import { type CliProcess, startNode } from '../../../support/cli.ts'
import { retryUntil } from '../../../support/event.ts'
import { findFfmpeg } from '../../../support/ffmpeg.ts'
import { areGone, childrenOf } from '../../../support/process-tree.ts'
import { freePort } from '../../../support/servers/free-port.ts'

export const SERVER = 'examples/media-library/server.mjs'

export interface Item {
  readonly id: string
  readonly name: string
  readonly jobId: string
  readonly state: string
}

/** Logs the command, and becomes the real ffmpeg. A command that contains `$SLOW_COMMAND` reads its input very slowly. */
const RECORDER = `#!/bin/sh
echo "$*" >> "$COMMAND_LOG"
PATH=\${PATH#*:}
case "$*" in *"\${SLOW_COMMAND:-no command}"*) exec ffmpeg -readrate 0.001 "$@" ;; esac
exec ffmpeg "$@"
`

async function descendantsOf(pid: number): Promise<number[]> {
  const children = await childrenOf(pid)
  return [...children, ...(await Promise.all(children.map(descendantsOf))).flat()]
}

/** `project` must contain the installed examples. The server is killed when the test finishes. */
export async function prepareLibrary(project: string) {
  await findFfmpeg()
  const root = mkdtempSync(join(project, 'library-'))
  // The space and the quote must not confuse ffmpeg.
  const [data, temporary, bin] = [join(root, "Ada's data"), join(root, 'tmp'), join(root, 'bin')]
  const log = join(root, 'commands.log')
  for (const folder of [temporary, bin]) mkdirSync(folder)
  writeFileSync(join(bin, 'ffmpeg'), RECORDER, { mode: 0o755 })
  const PORT = String(await freePort())
  const base = `http://127.0.0.1:${PORT}`
  const settings = { PORT, DATA_FOLDER: data, TMPDIR: temporary, COMMAND_LOG: log, SEGMENT_SECONDS: '1' }
  let server: CliProcess | undefined

  async function start(env: Readonly<Record<string, string>> = {}): Promise<void> {
    const PATH = `${bin}${delimiter}${process.env.PATH}`
    server = startNode([SERVER], {
      cwd: project,
      env: { ...settings, PATH, ADMIN_PASSWORD: 'test', ...env },
      detached: true,
    })
    await server.said(base)
  }

  /** Signals the process group, and waits until all descendants have exited. Like systemd, it sends SIGTERM to each. */
  async function stop(signal: 'SIGKILL' | 'SIGTERM') {
    const { child, ended } = server ?? {}
    server = undefined
    if (child?.pid === undefined || child.exitCode !== null) return ended
    const descendants = await descendantsOf(child.pid)
    process.kill(-child.pid, signal)
    for (const pid of signal === 'SIGTERM' ? descendants : [])
      try {
        process.kill(pid, signal)
      } catch {
        // The signal to the group has already ended it.
      }
    await retryUntil(async () => (await areGone(descendants)) || undefined, 'the exit of all descendants')
    return ended
  }

  onTestFinished(async () => {
    await stop('SIGKILL')
    rmSync(root, { recursive: true, force: true })
  })
  return {
    base,
    data,
    temporary,
    start,
    stop,
    pathOf: (id: string, ...file: string[]): string => join(data, 'items', id, ...file),
    items: async () => (await (await fetch(`${base}/items`)).json()) as Item[],
    /** The start time of each segment that ffmpeg has begun for an item, in order. */
    segmentsOf: (id: string): number[] =>
      (existsSync(log) ? readFileSync(log, 'utf8').split('\n') : [])
        .filter((command) => command.includes(id) && command.includes('libx264'))
        .map((command) => Number(/ -ss (\S+)/.exec(command)?.[1] ?? 0)),
  }
}
