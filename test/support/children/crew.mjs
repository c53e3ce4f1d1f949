// A worker that appends the start and end of every run to a ledger (O_APPEND, one write per line). Exits with its
// parent.
import { openSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const { defineJob, handle, PermanentError } = holdfast
const [ledger, options] = args
const { workMs = 0, ...workerOptions } = JSON.parse(options)
const file = openSync(ledger, 'a')
const note = (...words) => writeSync(file, `${words.join(' ')}\n`)

const hf = await connect()
const task = handle(defineJob('task'), async (input, { jobId, attempt, leaseEpoch }) => {
  note('start', jobId, attempt, leaseEpoch, process.pid)
  if (input.crashesFirst && attempt === 1) process.kill(process.pid, 'SIGKILL')
  const blockedUntil = attempt === 1 ? performance.now() + (input.blockMs ?? 0) : 0
  while (performance.now() < blockedUntil);
  const heldMs = attempt === 1 && input.holdMs !== undefined ? input.holdMs : Math.random() * workMs
  if (heldMs > 0) await setTimeout(heldMs)
  if (input.failsFirst && attempt === 1) throw new Error('planned failure')
  if (input.isBad) {
    note('bad', jobId, attempt, leaseEpoch, process.pid)
    throw new PermanentError('planned failure')
  }
  note('end', jobId, attempt, leaseEpoch, process.pid)
  return leaseEpoch
})
const worker = await hf.worker({ handlers: [task], ...workerOptions })
for (const event of ['lost', 'blocked']) worker.on(event, () => say(event))
say('ready')
await receivedLine('stop')
await worker.stop({ deadline: '10s' })
await hf.close()
say('stopped')
process.exit()
