// Runs the accounts of bank.mjs, and kills itself around an ack, which a timer alone would rarely hit.
import { setTimeout } from 'node:timers/promises'
import { defineBank, KINDS } from '../bank.mjs'
import { args, connect, holdfast, receivedLine } from './store.mjs'

const { afterAcks, delayMs, worker } = JSON.parse(args[0])
const FAILURE_RATE = 0.02
const die = () => process.kill(process.pid, 'SIGKILL')

/** An ack that is resent during an outage counts once. */
const ackedLeases = new Set()
const hf = await connect((type, request) => {
  if (type === 'job.ackAndClaim') for (const { id, token } of request.acks) ackedLeases.add(`${id} ${token}`)
  if (ackedLeases.size < afterAcks) return
  if (delayMs === 0) die()
  else void setTimeout(delayMs).then(die)
})

const handlers = defineBank(holdfast).handlers(() => {
  if (Math.random() < FAILURE_RATE) throw new Error('temporary failure')
})
await hf.worker({ handlers, queues: KINDS, concurrency: 50, lease: 1_000, reap: 200, poll: 100, ...worker })
await receivedLine('stop')
