/** Child processes that tests start, stop, freeze and kill. Each opens a given store and exchanges lines of text. */
import { type ChildProcess, spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setImmediate } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { within } from './event.ts'
import { requirePosix } from './platform.ts'
import { OPTIMISE_LESS } from './tuning.mjs'
import { WaitError, type WaitOptions } from './wait.ts'

/** Captured here, so that it works after a test has installed fake timers. */
const nextTurn = setImmediate

const SCRIPTS = new URL('./children/', import.meta.url)

/** The CPU time that a process has used, or the wall time on a system without `/proc`. */
function cpuTicksOf(pid: number): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const [user, system] = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12)
    return Number(user) + Number(system)
  } catch {
    return performance.now()
  }
}

export class Child {
  readonly exited: Promise<void>
  readonly lines: string[] = []
  readonly #process: ChildProcess
  readonly #errors: string[] = []
  #waiters: (() => void)[] = []
  #hasExited = false

  constructor(script: string, args: readonly string[], env: Readonly<Record<string, string>> = {}) {
    const path = fileURLToPath(new URL(script, SCRIPTS))
    this.#process = spawn(process.execPath, [...OPTIMISE_LESS, path, ...args], {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: { ...process.env, ...env },
    })
    const { stdout, stderr } = this.#process
    if (stdout === null || stderr === null) throw new Error('the child has no pipes')
    createInterface({ input: stdout }).on('line', (line) => {
      this.lines.push(line)
      this.#changed()
    })
    stderr.on('data', (text) => this.#errors.push(String(text)))
    this.#process.stdin?.on('error', () => {}) // It may be killed while we write.
    this.exited = new Promise((resolve) => {
      this.#process.once('exit', async () => {
        // The last output can still be in the pipes, and two turns include a poll for it. The event `close` would also
        // wait for programs that have inherited the pipes.
        await nextTurn()
        await nextTurn()
        this.#hasExited = true
        this.#changed()
        resolve()
      })
    })
  }

  #changed(): void {
    const waiters = this.#waiters
    this.#waiters = []
    for (const wake of waiters) wake()
  }

  /** What it wrote to standard error. */
  get errors(): string {
    return this.#errors.join('')
  }

  get wasKilled(): boolean {
    return this.#process.signalCode === 'SIGKILL'
  }

  get pid(): number {
    return this.#process.pid ?? 0
  }

  /** The first line that starts with `start`, whenever it came. */
  line(start: string, options: WaitOptions = {}): Promise<string> {
    const found = async (): Promise<string> => {
      for (;;) {
        const line = this.lines.find((each) => each.startsWith(start))
        if (line !== undefined) return line
        if (this.#hasExited) throw new Error(`the child ended without '${start}': ${this.#errors.join('')}`)
        await new Promise<void>((resolve) => {
          this.#waiters.push(resolve)
        })
      }
    }
    // A process that has printed nothing may still be starting. Afterwards, even an idle worker keeps using the CPU.
    const ownProgress = () =>
      this.lines.length === 0 ? { cpuTicks: cpuTicksOf(this.pid) } : { lines: this.lines.length }
    return within(found(), `line '${start}' of a child`, { progress: ownProgress, ...options }).catch((error) => {
      if (error instanceof WaitError) error.message += `. The child said: ${this.errors}`
      throw error
    })
  }

  send(line: string): void {
    this.#process.stdin?.write(`${line}\n`)
  }

  signal(name: 'SIGSTOP' | 'SIGCONT'): void {
    requirePosix('signals')
    if (!this.#hasExited) this.#process.kill(name)
  }

  async kill(): Promise<void> {
    if (!this.#hasExited) this.#process.kill('SIGKILL')
    await this.exited
  }
}
