// A child process that runs named commands for its parent, one at a time.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { basename } from 'node:path'

/** Starts the module at the URL `program`, which gets the options as JSON and calls `serveCommands`. */
export function startProcess(program, { server: _, ...options }) {
  const child = fork(program, [JSON.stringify(options)])
  const exited = once(child, 'exit').then(() => [null])
  return {
    async call(command, argument) {
      child.send({ command, argument })
      const [reply] = await Promise.race([once(child, 'message'), exited])
      if (reply === null) throw new Error(`${basename(program.pathname)} of ${options.side} exited during '${command}'`)
      return reply
    },
    stop() {
      if (child.connected) child.disconnect()
      return exited
    },
  }
}

/** A command that fails ends this process, which fails the run. */
export function serveCommands(commands) {
  process.on('message', async ({ command, argument }) => process.send((await commands[command](argument)) ?? {}))
  process.on('disconnect', () => process.exit())
}
