/**
 * Signals a server and all its child processes, such as PostgreSQL's backends. The parent is stopped first, so that it
 * cannot start new children or react to killed ones.
 */
import { execFile } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { retryUntil } from './event.ts'
import { requirePosix } from './platform.ts'

export type TreeSignal = 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'

interface Running {
  readonly pid: number
  readonly parent: number
  /** The state letter: T is stopped, Z is a zombie. */
  readonly state: string
}

/** Resolves once all processes are stopped, running or gone, depending on the signal. */
export async function signalTree(pid: number, name: TreeSignal): Promise<void> {
  if (name === 'SIGCONT') {
    for (const child of await childrenOf(pid)) send(child, name)
    send(pid, name)
    return
  }
  await stop([pid])
  const children = await childrenOf(pid)
  if (name === 'SIGSTOP') {
    await stop(children)
    return
  }
  for (const one of [...children, pid]) send(one, name)
  await retryUntil(
    async () => ((await areGone([...children, pid])) ? true : undefined),
    'the end of all processes of a server',
  )
}

/** Rejects a pid that does not belong to this server. */
export async function signalChild(parent: number, pid: number, name: NodeJS.Signals): Promise<void> {
  if (!(await childrenOf(parent)).includes(pid)) throw new Error(`process ${pid} was not started by ${parent}`)
  send(pid, name)
}

export async function childrenOf(parent: number): Promise<number[]> {
  return (await running()).flatMap((one) => (one.parent === parent && one.state !== 'Z' ? one.pid : []))
}

async function stop(pids: readonly number[]): Promise<void> {
  for (const pid of pids) send(pid, 'SIGSTOP')
  await retryUntil(async (see) => {
    const busy = (await running(pids)).filter(({ state }) => !'TZ'.includes(state))
    return see(busy.length) === 0
  }, 'the halt of processes')
}

/** True if all processes have exited, including zombies. */
export async function areGone(pids: readonly number[]): Promise<boolean> {
  return (await running(pids)).every(({ state }) => state === 'Z')
}

function send(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name)
  } catch {
    // It ended by itself meanwhile.
  }
}

/** Lists the processes with these pids, or all processes. */
async function running(pids?: readonly number[]): Promise<Running[]> {
  if (!existsSync('/proc/self/stat')) return (await runningByPs()).filter(({ pid }) => pids?.includes(pid) ?? true)
  return (pids ?? readdirSync('/proc').map(Number).filter(Number.isInteger)).flatMap((pid) => {
    // The program name is in parentheses and may contain any character.
    const [, state, parent] = /^.*\) (\w) (\d+) /s.exec(statOf(pid)) ?? []
    return state === undefined ? [] : { pid, parent: Number(parent), state }
  })
}

/** Reads synchronously, because these files are in memory and an asynchronous read costs several times more CPU. */
function statOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8')
  } catch {
    return '' // The process has exited.
  }
}

async function runningByPs(): Promise<Running[]> {
  requirePosix('the list of processes')
  const { stdout } = await promisify(execFile)('ps', ['-A', '-o', 'pid=,ppid=,state='])
  return [...stdout.matchAll(/^\s*(\d+)\s+(\d+)\s+(\w)/gm)].map(([, pid, parent, state = '']) => ({
    pid: Number(pid),
    parent: Number(parent),
    state,
  }))
}
