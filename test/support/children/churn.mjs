// Claims and releases jobs as fast as possible, so that a kill interrupts a claim.
import { args, openRaw, say } from './store.mjs'

const backend = await openRaw()
let held = []
for (let turn = 0; ; turn += 1) {
  const acks = held.map(({ id, token }) => ({
    kind: 'release',
    id,
    token,
    durationMs: 1,
    retentionMs: null,
    started: false,
  }))
  const claim = {
    workerId: `churn-${process.pid}`,
    nonce: `${process.pid}-${turn}`,
    queues: ['default'],
    limit: 7,
    leaseMs: Number(args[0]),
    deadRetentionMs: null,
  }
  const { claimResults } = await backend.call('job.ackAndClaim', { acks, claims: [claim], resend: false })
  held = claimResults[0].jobs
  say('turn', held.length)
}
