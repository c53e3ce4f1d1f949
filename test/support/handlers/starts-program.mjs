// Starts a program that ends with its standard input. The input selects how the handler leaves it.
import { spawn } from 'node:child_process'
import { once } from 'node:events'

const start = (options) => spawn('cat', { stdio: ['pipe', 'ignore', 'ignore'], ...options })

export const setup = () => start()

export default async (input) => {
  const program = start({ detached: input === 'detached' })
  if (input !== 'awaited') return
  program.stdin.end()
  await once(program, 'exit')
}
