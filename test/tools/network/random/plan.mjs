// Turns a seed into the faults of a run. A fault has a kind, a start, a duration and the clients that it affects.
import { createHash } from 'node:crypto'

export const WORKERS = ['worker0', 'worker1', 'worker2']
export const PRODUCERS = ['producer0', 'producer1']
export const CLIENTS = [...WORKERS, ...PRODUCERS]

const FAILOVERS = ['planned', 'vanished', 'split-brain']
/** The faults start within this time, so most of them overlap another. */
const SPAN_S = 35
/** Shorter and longer than both a lease and the deadline of a call. */
const DURATION_S = [2, 16]

/** Every run has one fault of each kind. The value lists the clients that the fault can affect. */
const CANDIDATES = {
  partition: CLIENTS,
  'lost-requests': CLIENTS,
  'lost-replies': CLIENTS,
  'packet-loss': CLIENTS,
  'forgotten-flows': CLIENTS,
  'vanished-worker': WORKERS,
  'blocked-in-partition': WORKERS,
}

/** Returns a function that draws whole numbers from `min` to `max`. */
export function drawing(text) {
  let draws = 0
  return (min, max) => {
    draws += 1
    return min + (createHash('sha256').update(`${text} ${draws}`).digest().readUInt32BE() % (max - min + 1))
  }
}

/** Any three consecutive seeds include each kind of failover. Every second seed also restarts all workers. */
export function planOf(setup, seed, hasFailover) {
  const draw = drawing(`${setup} ${seed}`)
  const pick = (list) => list[draw(0, list.length - 1)]
  const faults = Object.entries(CANDIDATES).map(([kind, candidates]) => ({
    kind,
    atS: draw(3, SPAN_S),
    forS: draw(...DURATION_S),
    clients: candidates === WORKERS ? [pick(WORKERS)] : [...new Set([pick(candidates), pick(candidates)])],
  }))
  const clients = [pick(WORKERS), pick(PRODUCERS)]
  const failover = { kind: FAILOVERS[seed % FAILOVERS.length], atS: draw(8, 20), forS: draw(5, 10), clients }
  const shard = draw(0, 99)
  if (hasFailover) faults.push(failover)
  // The workers vanish before they can react to the failover, so the new ones must find its damage by themselves.
  if ((seed + drawing(setup)(0, 1)) % 2 === 0)
    faults.push({ kind: 'vanished-fleet', atS: failover.atS + draw(0, 4), forS: draw(...DURATION_S) })
  return { faults: faults.sort((one, other) => one.atS - other.atS), shard }
}
