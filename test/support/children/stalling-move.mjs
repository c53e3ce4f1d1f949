// Moves a store, and freezes some turns of the event loop into one of the writes.
import { writeSync } from 'node:fs'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { moveWith } from '../move/interrupt.mjs'

const { write, turns, ...options } = JSON.parse(process.argv[2])

async function freeze(isDone) {
  for (let turn = 0; turn < turns && !isDone(); turn += 1) await nextTurn()
  writeSync(1, 'frozen\n')
  process.kill(process.pid, 'SIGSTOP')
}

await moveWith(options, async ({ number }, perform) => {
  let isDone = false
  const writing = perform().finally(() => {
    isDone = true
  })
  const [result] = await Promise.all([writing, number === write && freeze(() => isDone)])
  return result
})
