// Shared setup for child processes: the build under test, the store and namespace, and input from the parent.
import { createInterface } from 'node:readline'
import { importBuilt } from './built.mjs'

export const holdfast = await importBuilt('index')
const { openBackend } = await importBuilt('backends/open')
const { connectWith } = await importBuilt('client/client')
const { systemClock, systemTimers } = await importBuilt('core/clock')
const { systemRandom } = await importBuilt('core/random')

const [, , url, namespace, ...rest] = process.argv
export const args = rest

const platform = { clock: systemClock, random: systemRandom, warn: () => {}, openDeadlineMs: 10_000 }
const more = JSON.parse(process.env.HOLDFAST_CHILD_OPTIONS ?? '{}')
export const openRaw = () => openBackend(url, { ...platform, namespace })
export const connectTo = (backend) =>
  connectWith({ ...platform, timers: systemTimers, backend, options: { namespace, ...more } })

/** `onCall` runs before every store call, and may return a callback for the reply. */
export const connect = async (onCall) => {
  if (onCall === undefined) return holdfast.connect(url, { namespace, ...more })
  const backend = await openRaw()
  const { call } = backend
  backend.call = (type, request) => {
    const onReply = onCall(type, request)
    const reply = call.call(backend, type, request)
    if (typeof onReply !== 'function') return reply
    return reply.then((said) => {
      onReply(said)
      return said
    })
  }
  return connectTo(backend)
}

/** Connects, and also returns a function that resolves once the lease thread has opened its connection. */
export async function connectWithLeaseThread() {
  const backend = await openRaw()
  const { keepLeases } = backend
  let keeping = null
  backend.keepLeases = (terms) => {
    keeping = keepLeases.call(backend, terms)
    return keeping
  }
  const threadReady = async () => {
    while (keeping?.isReady === false) await new Promise((resolve) => setTimeout(resolve, 10))
  }
  return {
    hf: connectTo(backend),
    threadReady,
  }
}

export const say = (...words) => process.stdout.write(`${words.join(' ')}\n`)

const heard = new Set()
const waiting = new Map()
const ears = createInterface({ input: process.stdin })
ears.on('line', (line) => {
  heard.add(line)
  waiting.get(line)?.()
})
// The parent has exited.
ears.on('close', () => process.exit())

/** Resolves once the parent has sent this line. */
export const receivedLine = (line) =>
  new Promise((resolve) => {
    if (heard.has(line)) resolve()
    else waiting.set(line, resolve)
  })
