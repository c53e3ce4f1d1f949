// A child process of `process.test.ts`. It claims and completes up to about `maxJobs` jobs, then prints their ids.
import { pathToFileURL } from 'node:url'

const [, , dist, path, workerId, maxJobs = Infinity] = process.argv
const load = (file) => import(pathToFileURL(`${dist}/src/${file}`).href)
const { SqliteBackend } = await load('backends/sqlite/backend.js')
const { systemClock } = await load('core/clock.js')
const { nonce, systemRandom } = await load('core/random.js')

const platform = { clock: systemClock, random: systemRandom, warn: () => {}, openDeadlineMs: 10_000 }
const backend = await SqliteBackend.open({ ...platform, path, namespace: 'test' })
const claimed = []
let acks = []
while (claimed.length < Number(maxJobs)) {
  const claim = {
    workerId,
    nonce: nonce(systemRandom),
    queues: ['mail'],
    limit: 7,
    leaseMs: 60_000,
    deadRetentionMs: null,
  }
  const { ackResults, claimResults } = await backend.call('job.ackAndClaim', { acks, claims: [claim], resend: false })
  if (ackResults.some((ackResult) => ackResult !== 'applied')) throw new Error(`ack results: ${ackResults.join()}`)
  const jobs = claimResults[0]?.jobs ?? []
  if (jobs.length === 0) break
  claimed.push(...jobs.map(({ id }) => id))
  acks = jobs.map(({ id, token }) => ({
    kind: 'complete',
    id,
    token,
    durationMs: 0,
    retentionMs: null,
    output: null,
    outputRetentionMs: null,
  }))
}
await backend.close()
process.stdout.write(JSON.stringify(claimed))
