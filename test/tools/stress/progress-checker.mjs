// Checks the progress phase of a stress case. Like the safety checker, it uses no code of Holdfast.
//
//   starts        when each handler began its work, with its kind as `number`
//   from, to      the period in which plain jobs must keep starting
//   allowanceTo   the end of the period in which the limits must be used
import { ALLOWANCE, KINDS, LIMITED_KINDS, PLAIN_PER_SECOND, SLOTS } from './progress-workload.mjs'

/** Half of the plain jobs of each window must start in it. A stall of over 3 s therefore breaks the rule. */
const WINDOW_SECONDS = 6
const ALLOWANCE_SHARE_MIN = 0.7

const countStarts = (starts, kind, from, to) =>
  starts.filter((start) => KINDS[start.number] === kind && start.from >= from && start.from < to).length

function* progress({ starts, workers, from, to }) {
  // Without enough waiting handlers, this rule would pass unchecked.
  const waiting = countStarts(starts, 'waiting', 0, to)
  if (waiting < (workers * SLOTS) / 2) yield `only ${waiting} handlers waited for the named limit`
  const [enqueued, windowMs] = [PLAIN_PER_SECOND * WINDOW_SECONDS, WINDOW_SECONDS * 1_000]
  for (let at = from; at + windowMs <= to; at += 1_000) {
    const started = countStarts(starts, 'plain', at, at + windowMs)
    if (started < enqueued / 2)
      yield `${started} of ${enqueued} plain jobs started in the ${WINDOW_SECONDS} s from second ${Math.round((at - from) / 1_000)}`
  }
}

function* allowance({ starts, from, allowanceTo }) {
  const allowed = Math.round((ALLOWANCE * (allowanceTo - from)) / 1_000)
  for (const kind of LIMITED_KINDS) {
    const started = countStarts(starts, kind, from, allowanceTo)
    if (started < allowed * ALLOWANCE_SHARE_MIN) yield `the limit on ${kind} started ${started} of ${allowed} jobs`
  }
}

function* maintenance({ skippedMaintenance, wrongResults }) {
  for (const task of skippedMaintenance) yield `${task} did not run`
  for (const id of wrongResults) yield `job ${id} has a wrong result`
}

export const PROGRESS_RULES = [progress, allowance, maintenance]
