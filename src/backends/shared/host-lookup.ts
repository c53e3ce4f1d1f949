/**
 * Resolves the host name of a store, even while handlers occupy every thread of libuv's pool.
 *
 * `dns.lookup` runs in that pool. If the pool is stalled, a short-lived child process repeats the lookup in its own pool.
 * Unlike `dns.resolve`, the child uses the system resolver, so hosts files and search domains still apply.
 */
import { randomFill } from 'node:crypto'
import dns, { type LookupAddress, type LookupOptions } from 'node:dns'
import type { LookupFunction } from 'node:net'
import { systemClock, systemTimers } from '../../core/clock.ts'
import { isSingleExecutable, startHelperProcess } from '../../core/programs/start-helper.ts'
import type { UnlimitedCode } from '../../core/warning-codes.ts'

/** A task of libuv's pool that takes longer than this is treated as stalled. */
export const POOL_STALL_MS = 100
/**
 * How long the answer of a child process is reused. A connection attempt may time out before the child answers, and the
 * next attempt must find that answer. This also limits the rate of child processes during an outage.
 */
const REUSE_MS = 3_000
const CHILD_TIMEOUT_MS = 30_000

const CHILD_PROGRAM = `
const [host, options, order] = JSON.parse(process.argv[1])
const dns = require('node:dns')
dns.setDefaultResultOrder(order)
dns.lookup(host, options, (error, address, family) =>
  console.log(JSON.stringify(error ? { error: { ...error, message: error.message } } : { address, family })))`

interface Found {
  readonly address: string | LookupAddress[]
  readonly family?: number | undefined
}
type Answer = Found | { readonly error: NodeJS.ErrnoException }

/** Both maps are keyed by host name and options. */
const lastFound = new Map<string, Found>()
const childLookups = new Map<string, { readonly answer: Promise<Answer | null>; reuseUntil: number }>()
/** The lookups without an answer. They cannot be cancelled, and libuv's pool runs only two at a time. */
const pendingLookups = new Set<{ readonly host: string }>()

export const isLookupPending = (host: string): boolean => [...pendingLookups].some((lookup) => lookup.host === host)

/** The `lookup` option for every socket to a store. The first answer wins. */
export const lookupHost: LookupFunction = (host, options, callback) => {
  const key = JSON.stringify([host, options])
  const lookup = { host }
  pendingLookups.add(lookup)
  const answerWith = (answer: Answer | undefined): void => {
    if (answer === undefined || !pendingLookups.delete(lookup)) return
    systemTimers.clear(timer)
    if ('error' in answer) {
      callback(answer.error, '')
      return
    }
    lastFound.set(key, answer)
    callback(null, answer.address, answer.family)
  }
  // The pool runs tasks in order. If it ran this probe, the lookup has started too, and only the DNS server is slow.
  let hasProbeRun = false
  const askChild = (): void => {
    if (!pendingLookups.has(lookup) || hasProbeRun) return
    void lookupInChild(key, host, options).then((answer) => answerWith(answer ?? lastFound.get(key)))
  }
  // After a blocked event loop, the timer fires before the results of the pool are read.
  const timer = systemTimers.set(() => systemTimers.defer(askChild), POOL_STALL_MS, true)
  dns.lookup(host, options, (error, address, family) => answerWith(error ? { error } : { address, family }))
  randomFill(new Uint8Array(1), () => {
    hasProbeRun = true
  })
}

/** Resolves with null if no child process can run. Concurrent lookups share one child. */
function lookupInChild(key: string, host: string, options: LookupOptions): Promise<Answer | null> {
  const known = childLookups.get(key)
  if (known !== undefined && systemClock.monotonic() < known.reuseUntil) return known.answer
  const lookup = { answer: runChild(host, options).catch(reportChildError), reuseUntil: Number.POSITIVE_INFINITY }
  childLookups.set(key, lookup)
  return lookup.answer.finally(() => {
    lookup.reuseUntil = systemClock.monotonic() + REUSE_MS
  })
}

let hasReportedChildError = false

/** Lookups are shared by all clients, so no client's logger is responsible. */
function reportChildError(error: unknown): null {
  const message = `Holdfast could not resolve a host name in a child process (${error}). New connections may wait for libuv's thread pool. Allow child processes, or raise UV_THREADPOOL_SIZE.`
  if (!hasReportedChildError) process.emitWarning(message, { code: 'HOST_LOOKUP_FAILED' satisfies UnlimitedCode })
  hasReportedChildError = true
  return null
}

async function runChild(host: string, { family, hints, all }: LookupOptions): Promise<Answer | null> {
  if (isSingleExecutable()) return null
  const request = JSON.stringify([host, { family, hints, all }, dns.getDefaultResultOrder()])
  let output = ''
  await new Promise((resolve, reject) => {
    const child = startHelperProcess(['-e', CHILD_PROGRAM, request], { timeout: CHILD_TIMEOUT_MS }, reject)
    child.on('close', resolve).stdout?.on('data', (chunk) => {
      output += chunk
    })
  })
  const answer = JSON.parse(output) as Answer
  return 'error' in answer ? { error: Object.assign(new Error(answer.error.message), answer.error) } : answer
}
