// What a script or a serverless function pays to enqueue one everyday job: the CPU time of a new process, from its start
// until the store has the job.
import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { summary } from '../summary.mjs'
import { peerOf as everydayPeerOf } from './everyday.mjs'
import { prove } from './shared.mjs'

const PRODUCER = fileURLToPath(new URL('../cold-producer/producer.mjs', import.meta.url))
const TIMEOUT_MS = 60_000

export const unit = { name: 'ms CPU', higherIsBetter: false }
export const defaults = { concurrency: 1, processes: 3, payloadBytes: 3_000, fsync: 'everysec', warmUp: false }
export const extra = {
  elapsed: { name: 'ms from the start of the process', higherIsBetter: false },
  rss: { name: 'MB of resident memory', higherIsBetter: false },
}

async function enqueueInNewProcess({ server: _, ...options }) {
  // Loading extra certificates would add to Node's own start. A log level could spare Holdfast from loading its logger.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined, HOLDFAST_LOG: undefined }
  const args = [PRODUCER, JSON.stringify(options)]
  const { stdout } = await promisify(execFile)(process.execPath, args, { env, timeout: TIMEOUT_MS })
  return JSON.parse(stdout.trim().split('\n').at(-1))
}

export async function run(options, side = 'holdfast') {
  // Only the producer is cold. This process creates the schema, loads the scripts and fills the file cache.
  await enqueueInNewProcess({ ...options, side })
  const samples = []
  while (samples.length < options.processes) samples.push(await enqueueInNewProcess({ ...options, side }))
  prove('cold-producer', samples.at(-1).waiting, options.processes + 1)
  const median = (key) => summary(samples.map((sample) => sample[key])).median
  return { value: median('cpu'), extra: { elapsed: median('elapsed'), rss: median('rss') } }
}

export const peerOf = (name) => ({ ...everydayPeerOf(name), run: (options) => run(options, name) })
