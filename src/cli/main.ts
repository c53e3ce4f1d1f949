#!/usr/bin/env node
/** The entry point of the `holdfast` executable. A closed pipe (`| head`) ends it quietly. */
import { dispatch } from './dispatch.ts'

process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  // EPIPE means that the reader closed the pipe, which is not a failure.
  process.exit(error.code === 'EPIPE' ? 0 : 1)
})

const code = await dispatch(process.argv.slice(2), process)
// Exit explicitly after flushing the output, because a user's module may have left a socket or timer open.
process.stdout.write('', () => process.exit(code))
