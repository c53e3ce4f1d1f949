// The measured process of the `compute` scenario. It drains the backlog, and reports the time of the last `jobs`.
import { SIDES } from './sides.mjs'

const STALL_MS = 60_000

const options = JSON.parse(process.argv[2])
const { side, jobs, backlog } = options
let completed = 0
let startedAt

function onError(error) {
  console.error(error)
  process.exit(1)
}

async function onCompleted() {
  completed += 1
  watchdog.refresh()
  if (completed === backlog - jobs) startedAt = performance.now()
  if (completed !== backlog) return
  const elapsed = performance.now() - startedAt
  await stop()
  process.send({ elapsed }, () => process.exit())
}

process.on('disconnect', () => process.exit(1))
const watchdog = setTimeout(() => onError(`${side} stalled after ${completed} of ${backlog} jobs`), STALL_MS)
const { stop } = await SIDES[side].work(options, { onCompleted, onError })
