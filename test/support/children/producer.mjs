// Enqueues numbered jobs in batches and records the accepted ones. Failed or unacknowledged jobs are resent with the
// same idempotency keys until they are accepted, also after a restart.
import { openSync, writeSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const [ledger, name, options] = args
// Jobs rotate through `queues` (or use the default queue) and through `types`. Jobs of those types have no options and
// never fail. Topic jobs rotate through customers that belong to this producer only.
const { from, to, batch, everyMs, queues, types, topic } = JSON.parse(options)
const file = openSync(ledger, 'a')
const task = holdfast.defineJob('task', {
  maxCrashes: 1_000,
  retry: holdfast.retry.fixed(1_000, 50),
})
const jobOf = (n) => (types === undefined ? task : types[n % types.length])
// The number determines the behaviour of a job, so the parent can predict it.
const delayOf = (n) => (n % 10 === 3 ? 100 + (n % 1_000) : 0)

const placeOf = (n) => {
  if (topic !== undefined) return { topic: topic.name, key: `${name}-${n % topic.customers}` }
  return queues === undefined ? {} : { queue: queues[n % queues.length] }
}

const hf = await connect()
say('ready')
let isStopped = false
void receivedLine('stop').then(() => {
  isStopped = true
})
for (let n = from; n < to && !isStopped; n += batch) {
  const numbers = Array.from({ length: Math.min(batch, to - n) }, (_, index) => n + index)
  const requests = numbers.map((number) => {
    const delay = delayOf(number)
    const options = { idempotencyKey: `${name}-${number}`, ...placeOf(number), ...(delay > 0 ? { delay } : {}) }
    return { job: jobOf(number), input: { failsFirst: types === undefined && number % 50 === 7 }, options }
  })
  for (;;) {
    try {
      const jobs = await hf.enqueueMany(requests)
      writeSync(file, jobs.map(({ id }, index) => `accepted ${name} ${numbers[index]} ${id}\n`).join(''))
      break
    } catch (error) {
      if (!error.retryable) throw error
      writeSync(file, `refused ${name} ${n} ${error.code} ${error.details.outcome}\n`)
    }
  }
  await setTimeout(everyMs)
}
say('done')
