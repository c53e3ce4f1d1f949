// Writes every kind of large value, through a blob store that fails at random and finally crashes its process.
import { createHash } from 'node:crypto'
import { defineEntity, defineJob, handle, handleEntity, PermanentError, retry } from 'holdfast'
import { fileBlobs } from 'holdfast/blobs'
import { encryption } from 'holdfast/encryption'

const large = (text) => text.padEnd(2_000, '.')
export const codec = encryption({ current: 'k1', keys: { k1: Buffer.alloc(32, 1) } })

const options = { retry: retry.immediate(100), maxCrashes: 100 }
export const echo = defineJob('echo', options)
const flow = defineJob('flow', options)
const declined = defineJob('declined', options)
export const journal = defineEntity('journal', { initial: () => [], ...options })

export const handlers = [
  handle(echo, (input) => input),
  handle(flow, async (input, ctx) => {
    await ctx.progress(input)
    const stepped = await ctx.step('step', () => ctx.emit(input).then(() => input))
    const signal = await ctx.waitFor('go', { timeout: '5m' })
    return ctx.invoke('call', echo, signal ?? stepped)
  }),
  handle(declined, async (input, ctx) => {
    const stepped = await ctx.step('step', () => input)
    if (input !== 'fixed') throw new PermanentError('declined')
    return stepped
  }),
  handleEntity(journal, {
    add(text, ctx) {
      ctx.state.push(text)
      return text
    },
  }),
]

/** Each returns a job whose result must be `value`. */
const WRITES = [
  (hf, value) => hf.entity(journal, 'k').send('add', value),
  async (hf, value) => {
    const job = await hf.enqueue(flow, value)
    await hf.signal(job.id, 'go', value)
    return job
  },
  async (hf, value) => {
    const debounce = { key: value.slice(0, 20), wait: '1m' }
    await hf.enqueue(echo, large('replaced'), { debounce })
    return hf.enqueue(echo, value, { debounce })
  },
  async (hf, value) => {
    const dead = await hf.enqueue(declined, value)
    await dead.result().catch(() => null)
    const replay = await hf.replay(dead.id, { resume: true, input: 'fixed' })
    await hf.remove(dead.id)
    return replay
  },
  async (hf, value) => {
    const job = await hf.enqueue(echo, large('replaced'), { delay: '30m' })
    await hf.update(job.id, { input: value })
    await hf.stream('events').publish('happened', value)
    return job
  },
  async (hf, value) => {
    await hf.schedule('yearly', echo, value, { every: '365d', overlap: 'allow' })
    return hf.runSchedule('yearly')
  },
]

/** Runs until the crash. `crash` must not return, or must return a promise that never settles. */
export async function runUntilCrash({ connect, path, graceMs, seed, onAccepted, crash }) {
  let draws = 0
  const below = (limit) => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() % limit
  let pointsLeft = 80 + below(120)
  const faultPoint = async () => {
    if (--pointsLeft < 0) await crash()
    if (below(20) === 0) throw new Error('connection reset')
  }
  const faulty =
    (call) =>
    async (...args) => {
      await faultPoint()
      const result = await call(...args)
      await faultPoint()
      return result
    }
  const files = fileBlobs(path, { above: 1_024, grace: graceMs })
  const hf = await connect({
    codec,
    blobs: { ...files, put: faulty(files.put), get: faulty(files.get), delete: faulty(files.delete) },
  })
  await hf.worker({ handlers, concurrency: 8, poll: 50, killGrace: 10 })
  const repeat = async (write, kind) => {
    for (let number = 0; ; number += 1) {
      const tag = `${seed}-${kind}-${number}`
      const { id } = await write(hf, large(tag))
      onAccepted(`${id} ${tag}`)
    }
  }
  await Promise.all([hf.maintain(), ...WRITES.map(repeat)])
}
