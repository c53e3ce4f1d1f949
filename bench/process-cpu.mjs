// Reads the CPU time of a multi-process server from /proc, including running and exited children.
import { readdirSync, readFileSync } from 'node:fs'

/** The value of `getconf CLK_TCK`, which is 100 on current Linux systems. */
const TICK_MICROSECONDS = 10_000

function read(path) {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return null
  }
}

/** Returns the fields of /proc/PID/stat from the parent's PID on. The process name before them may contain spaces. */
function stat(pid) {
  const text = read(`/proc/${pid}/stat`)
  return text === null
    ? null
    : text
        .slice(text.lastIndexOf(')') + 4)
        .split(' ')
        .map(Number)
}

/** Has nanosecond precision if the kernel provides it, else tick precision. */
function own(pid, [, , , , , , , , , , user, system]) {
  const exact = read(`/proc/${pid}/schedstat`)
  return exact === null ? (user + system) * TICK_MICROSECONDS : Number(exact.split(' ')[0]) / 1_000
}

export function cpuMicroseconds(parent) {
  const ofParent = stat(parent)
  if (ofParent === null) throw new Error(`process ${parent} is no longer running`)
  const [, , , , , , , , , , , , endedUser, endedSystem] = ofParent
  let sum = own(parent, ofParent) + (endedUser + endedSystem) * TICK_MICROSECONDS
  for (const name of readdirSync('/proc')) {
    if (!/^\d+$/.test(name)) continue
    const figures = stat(name)
    if (figures !== null && figures[0] === parent) sum += own(name, figures)
  }
  return sum
}
