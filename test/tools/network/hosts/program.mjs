// A Node program on a host. The case talks to it through a pipe, which no network fault affects.
import { fileURLToPath } from 'node:url'
import { COLLECT_LESS, OPTIMISE_LESS } from '../../../support/tuning.mjs'
import { now } from '../../stress/journal.mjs'
import { prepared } from '../wait.mjs'
import { Host } from './hosts.mjs'

export class Program {
  /** The exit code or the signal, after the program has ended. */
  exit = null
  #events = []
  #child

  /** Starts the module at the URL `file` on a new host, and waits until it has called `serve`. */
  static async start(name, file, settings) {
    const program = new Program(await Host.create(name), file, settings)
    await prepared(`${name} has started`, () => program.exit !== null || program.events('ready').length > 0)
    if (program.exit !== null) throw new Error(`${name} exited with ${program.exit} during its start.`)
    return program
  }

  constructor(host, file, settings) {
    this.host = host
    const command = [process.execPath, ...OPTIMISE_LESS, ...COLLECT_LESS, fileURLToPath(file)]
    this.#child = host.start([...command, JSON.stringify({ ...settings, name: host.name })], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    this.#child.on('message', (event) => this.#events.push(event))
    this.#child.once('exit', (code, signal) => {
      this.exit = signal ?? code
    })
  }

  get pid() {
    return this.#child.pid
  }

  /** Returns the events of this name that the program has reported so far. */
  events(name) {
    return this.#events.filter(({ event }) => event === name)
  }

  /** Starts a command. The program reports its outcome as events. */
  send(command, argument) {
    // A host can vanish at any time, so a failed delivery is no error.
    this.#child.send({ command, argument }, () => {})
  }

  signal(name) {
    this.#child.kill(name)
  }
}

// The program's side.

export const readSettings = () => JSON.parse(process.argv[2])

export const report = (event, fields) => process.send({ event, at: now(), ...fields })

export function serve(commands) {
  process.on('message', ({ command, argument }) => commands[command](argument))
  report('ready')
}

/** Blocks the event loop without using the CPU. */
export const blockEventLoop = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
