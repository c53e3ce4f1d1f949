// Reads the CPU time of a multi-process server from /proc, including running and exited children.
// Also reads that of a client together with its SQLite store.
import { existsSync, readdirSync, readFileSync } from 'node:fs'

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

/** The CPU time of this process and, on Linux, of the running processes of its SQLite stores. */
export function clientCpuMicroseconds() {
  const { user, system } = process.cpuUsage()
  const stores = childrenOf('self').filter((pid) => read(`/proc/${pid}/cmdline`)?.includes('sqlite-process'))
  return stores.reduce((sum, pid) => sum + ofAllThreads(pid), user + system)
}

const threadsOf = (pid) => (existsSync(`/proc/${pid}/task`) ? readdirSync(`/proc/${pid}/task`) : [])

const childrenOf = (pid) =>
  threadsOf(pid).flatMap((thread) => read(`/proc/${pid}/task/${thread}/children`)?.match(/\d+/g) ?? [])

const descendantsOf = (pid) => childrenOf(pid).flatMap((child) => [child, ...descendantsOf(child)])

const ofAllThreads = (pid) =>
  threadsOf(pid).reduce((sum, thread) => {
    const task = `${pid}/task/${thread}`
    const figures = stat(task)
    return figures === null ? sum : sum + own(task, figures)
  }, 0)

/** The CPU time of this process, of its running descendants, and of its children that have exited. */
export function treeCpuMicroseconds() {
  const { user, system } = process.cpuUsage()
  const [, , , , , , , , , , , , endedUser, endedSystem] = stat('self')
  const ended = (endedUser + endedSystem) * TICK_MICROSECONDS
  return descendantsOf('self').reduce((sum, pid) => sum + ofAllThreads(pid), user + system + ended)
}
