// One process of a fleet. Its parent sends the commands of `commands.mjs`.
import { commandRunner } from './commands.mjs'
import { REAL_HOST } from './host.mjs'

process.env.HOLDFAST_LOG ??= 'error'
const run = commandRunner(JSON.parse(process.argv[2]), REAL_HOST)

// A command that fails ends this process, which fails the run.
process.on('message', async ({ id, command, argument }) => process.send({ id, runs: await run(command, argument) }))
process.on('disconnect', () => process.exit())
