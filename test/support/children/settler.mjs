// Enqueues, claims and completes jobs directly on the backend, and prints each acknowledged operation.
import { args, openRaw, say } from './store.mjs'

const backend = await openRaw()
const [name] = args
const keep = { durationMs: 1, retentionMs: null }
say('ready')
for (let n = 0; ; n += 1) {
  const id = `default/01${name}${String(n).padStart(23, '0')}`
  const job = {
    ...{ id, type: 'task', queue: 'default', payload: `"${'x'.repeat(200)}"`, priority: 0, runAt: null, delayMs: 0 },
    ...{ deadlineAt: null, timeoutMs: null, maxAttempts: 7, maxAttemptsFixed: false, retry: null, maxCrashes: 3 },
    ...{ idempotencyKey: null, metadata: null, traceId: null, keepResultMs: null, replayOf: null },
  }
  await backend.call('job.enqueue', { jobs: [job] })
  say('accepted', id)
  const claim = {
    workerId: name,
    nonce: `${name}-${n}`,
    queues: ['default'],
    limit: 1,
    leaseMs: 60_000,
    deadRetentionMs: null,
  }
  const { claimResults } = await backend.call('job.ackAndClaim', { acks: [], claims: [claim], resend: false })
  for (const held of claimResults[0].jobs) {
    say('granted', held.id, held.token)
    // Every fifth job stays leased.
    if (n % 5 === 4) continue
    const ack = { id: held.id, token: held.token, ...keep, kind: 'complete', output: '1', outputRetentionMs: null }
    const { ackResults } = await backend.call('job.ackAndClaim', { acks: [ack], claims: [], resend: false })
    say('settled', held.id, ackResults[0])
  }
}
