// Enqueues a planned graph, one family per call, and records the accepted jobs. Unacknowledged jobs are resent with the
// same idempotency keys, also after a restart. Late children depend on jobs that have just started.
import { openSync, readFileSync, readSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const [ledger, name, path, from] = args
const { isLate, everyMs, families } = JSON.parse(readFileSync(path, 'utf8'))
const file = openSync(ledger, 'a+')
const task = holdfast.defineJob('task', { maxCrashes: 1_000, retry: holdfast.retry.fixed(1_000, 50) })
const LOOK_AGAIN_MS = 2
const LOOKS_MAX = 50

const started = []
const buffer = Buffer.alloc(1 << 16)
let rest = ''
/** Returns whether jobs have started since the last check. */
function look() {
  const before = started.length
  for (let count = -1; count !== 0; ) {
    count = readSync(file, buffer)
    const lines = (rest + buffer.toString('utf8', 0, count)).split('\n')
    rest = lines.pop()
    for (const line of lines) if (line.startsWith('start ')) started.push(line.split(' ')[1])
  }
  return started.length > before
}

const keyOf = (number) => `${name}-${number}`
const startedAgo = (count) => started[Math.max(0, started.length - 1 - count)]

function requestOf({ number, queue, after, onFailure, input }) {
  const parents = isLate ? [...new Set(after.map(startedAgo))] : after.map(keyOf)
  const waits = parents.length > 0 ? { after: parents, onParentFailure: onFailure } : {}
  const metadata = { after: parents, onFailure }
  return {
    job: task,
    input,
    as: keyOf(number),
    options: { queue, idempotencyKey: keyOf(number), metadata, ...waits },
  }
}

const hf = await connect()
say('ready')
await receivedLine('go')
for (const family of families.filter((jobs) => jobs.at(-1).number >= Number(from))) {
  // If the most recently started job failed, no further job may ever start.
  for (let looks = 0; isLate && !look() && (looks < LOOKS_MAX || started.length === 0); looks += 1)
    await setTimeout(LOOK_AGAIN_MS)
  const requests = family.map(requestOf).reverse()
  for (;;) {
    try {
      const jobs = await hf.enqueueMany(requests)
      writeSync(file, jobs.map(({ id }, index) => `accepted ${name} ${family.at(-1 - index).number} ${id}\n`).join(''))
      break
    } catch (error) {
      if (!error.retryable) throw error
    }
  }
  await setTimeout(everyMs)
}
say('done')
