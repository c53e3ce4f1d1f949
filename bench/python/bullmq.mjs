// BullMQ has no batches in its open-source edition, so each job waits in its processor until a batch is full. Like
// Holdfast, it keeps three batches in flight. It stores JSON, so bytes and vectors are base64.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { Queue, Worker } from 'bullmq'
import { createClient } from 'redis'
import { BATCH, VECTOR_BYTES } from './workload.mjs'

const FILL_MS = 50
const number = (value) => Buffer.from(Uint32Array.of(value).buffer)

function startBatcher(python) {
  const child = spawn(python, ['-B', fileURLToPath(new URL('serve.py', import.meta.url))], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const [open, resolvers] = [[], []]
  let [timer, rest] = [undefined, Buffer.alloc(0)]
  const flush = () => {
    clearTimeout(timer)
    child.stdin.cork()
    child.stdin.write(number(open.length))
    for (const part of open.splice(0).flatMap((input) => [number(input.length), input])) child.stdin.write(part)
    child.stdin.uncork()
  }
  child.stdout.on('data', (chunk) => {
    for (rest = Buffer.concat([rest, chunk]); rest.length >= VECTOR_BYTES; rest = rest.subarray(VECTOR_BYTES))
      resolvers.shift()(rest.toString('base64', 0, VECTOR_BYTES))
  })
  const embed = (input) =>
    new Promise((resolve) => {
      resolvers.push(resolve)
      if (open.push(input) === BATCH) flush()
      else if (open.length === 1) timer = setTimeout(flush, FILL_MS)
    })
  return { child, embed }
}

export async function open(url, { python }) {
  const clients = [createClient({ url }), createClient({ url })]
  const queue = new Queue('embed', { connection: clients[0] })
  let [worker, batcher, last] = []
  return {
    async add(inputs) {
      const toData = (input) => (typeof input === 'string' ? { text: input } : { bytes: input.toString('base64') })
      last = (await queue.addBulk(inputs.map((input) => ({ name: 'embed', data: toData(input) })))).at(-1)
    },
    work(onCompleted) {
      batcher = startBatcher(python)
      const run = ({ data }) => batcher.embed(Buffer.from(data.text ?? data.bytes, data.text ? 'utf8' : 'base64'))
      worker = new Worker('embed', run, { connection: clients[1], concurrency: 3 * BATCH }).on('completed', onCompleted)
    },
    lastOutputBytes: async () => Buffer.from((await queue.getJob(last.id)).returnvalue, 'base64').length,
    async close() {
      await Promise.all([worker.close(), queue.close(), once(batcher.child.stdin.end(), 'finish')])
      for (const client of clients) if (client.isOpen) client.destroy()
    },
  }
}
