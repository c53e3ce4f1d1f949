// Claims one job and idles. On command, it tries every operation that needs the lease.
import { args, openRaw, receivedLine, say } from './store.mjs'

const backend = await openRaw()
const claim = {
  workerId: 'child',
  nonce: `child-${process.pid}`,
  queues: ['default'],
  limit: 1,
  leaseMs: Number(args[0]),
  deadRetentionMs: null,
}
const { claimResults } = await backend.call('job.ackAndClaim', { acks: [], claims: [claim], resend: false })
const { id, token } = claimResults[0].jobs[0]
say('claimed', id)
await receivedLine('settle')
const base = { id, token, durationMs: 1, retentionMs: null }
const acks = [
  { ...base, kind: 'complete', output: '"of the child"', outputRetentionMs: null },
  { ...base, kind: 'dead', code: 'PERMANENT_ERROR', failure: { code: 'PERMANENT_ERROR', message: 'no' }, crashes: 0 },
]
const { ackResults } = await backend.call('job.ackAndClaim', { acks, claims: [], resend: false })
const { outcomes } = await backend.call('lease.renew', { leases: [{ id, token }], leaseMs: 60_000 })
say('verdict', ...ackResults, ...outcomes)
