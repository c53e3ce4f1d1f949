// An operator who recovers the shop's dead letters by Holdfast's messages alone. The operator knows what each step and
// hook of the shop does, but never reads a job's checkpoints or the ledger.
import { QUEUES } from './orders.mjs'

/** Answers a message that asks whether something has undone the work. Only a refund does. */
function answer(hf, id, message) {
  if (!/'(shop\.)?refund'/.test(message)) return redrive(hf, id, { afterHook: 'resume' })
  return message.includes('--restart') ? replay(hf, id, { resume: false }) : redrive(hf, id, { afterHook: 'restart' })
}

/** Each refusal that the operator understands, with what it says to do. Null means waiting for other jobs. */
const REMEDIES = [
  [/Restart the job after the hook has completed|wait until it has finished/, null],
  [/Set afterHook/, answer],
  [/Remove it, or replay it to run it by itself/, remove],
  [/allowMissingParents/, (hf, id) => replay(hf, id, { allowMissingParents: true })],
  // Another call was faster.
  [/the job does not exist|only a dead letter can be redriven/, null],
  // A failover has lost the job's failure since the operator listed it.
  [/only a finished job can be replayed/, null],
]

async function follow(hf, { id, code, message }) {
  // The next round repeats the call.
  if (code.startsWith('STORE_')) return
  const remedy = REMEDIES.find(([pattern]) => pattern.test(message))
  if (remedy === undefined) throw new Error(`the operator cannot follow the message for ${id}: ${message}`)
  await remedy[1]?.(hf, id, message)
}

async function followErrors(hf, { errors }, options = {}) {
  for (const error of errors) {
    if (options.afterHook !== undefined && error.message.includes('Set afterHook'))
      throw new Error(`the answer '${options.afterHook}' was not accepted: ${error.message}`)
    await follow(hf, error)
  }
}

const redrive = async (hf, jobs, options) => followErrors(hf, await hf.redrive(jobs, options), options)

async function replay(hf, id, options) {
  try {
    // Unlike a redrive, a replay also runs a job that was cancelled.
    if ((await hf.get(id))?.replayed) return
    await hf.replay(id, { resume: true, once: true, children: true, ...options })
  } catch (error) {
    if (error.retryable) throw error
    if (error.code !== 'JOB_NOT_FOUND') await follow(hf, { id, code: error.code, message: error.message })
  }
}

/** A refusal means that other work still needs the job. */
async function remove(hf, id) {
  await hf.remove(id).catch((error) => {
    if (error.code !== 'INVALID_STATE' && error.code !== 'JOB_NOT_FOUND') throw error
  })
}

async function followExplanation(hf, id) {
  const advice = (await hf.explain(id))?.suggestedAction ?? ''
  if (advice.includes('Do not redrive the job')) return remove(hf, id)
  if (!advice.includes(`holdfast redrive ${id}`)) return
  await (advice.includes('--after-hook resume') ? answer(hf, id, advice) : redrive(hf, id))
}

const deadLetters = async (hf, queue, replayed) => (await hf.list({ queue, replayed, limit: 500 })).jobs

export async function openDeadLetters(hf) {
  return (await Promise.all(Object.values(QUEUES).map((queue) => deadLetters(hf, queue, false)))).flat()
}

/** The ways to recover the open dead letters. Each can be repeated, interrupted, and run beside another. */
export const RECOVERIES = {
  async 'redrive all'(hf) {
    for (const queue of Object.values(QUEUES)) await redrive(hf, { queue, state: 'dlq' })
  },
  async 'redrive by id'(hf) {
    for (const { id } of await openDeadLetters(hf)) await redrive(hf, id)
  },
  async explain(hf) {
    for (const { id } of await openDeadLetters(hf)) await followExplanation(hf, id)
  },
}

const UNFINISHED = ['queued', 'scheduled', 'waiting', 'retry_wait']

/** Deletions that must spare every job that an order needs. None gives up an open order, parcel or refund. */
export const CLEAN_UPS = {
  // A purge frees the idempotency key, so `olderThan` must cover the time for which a producer repeats an enqueue.
  'purge orders': (hf, olderThan = 0) =>
    hf.purge(QUEUES.order, { state: [...UNFINISHED, 'completed', 'cancelled'], olderThan }),
  'purge payments': (hf) => hf.purge(QUEUES.payment, { state: [...UNFINISHED, 'completed', 'cancelled', 'dlq'] }),
  'purge hooks': (hf) => hf.purge(QUEUES.hook, { state: [...UNFINISHED, 'completed'] }),
  async 'remove redriven orders'(hf) {
    for (const { id } of await deadLetters(hf, QUEUES.order, true))
      if ((await hf.explain(id))?.replayedAs?.state === 'completed') await remove(hf, id)
  },
  async 'remove closed dead letters'(hf) {
    for (const queue of [QUEUES.payment, QUEUES.hook])
      for (const { id } of await deadLetters(hf, queue, true)) await remove(hf, id)
  },
}
