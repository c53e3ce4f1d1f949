/** `holdfast limit QUEUE` sets or removes the limits of a queue and shows their current usage. */
import type { QueuePolicy, QueuePolicyReport, RateLimit, StartRate } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import { defined, type FlagValues, nameFlag, readDuration, UsageError } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import type { Output } from '../output/output.ts'
import { showExactSpan, showNumber, showSpan } from '../output/text.ts'

export const limitCommand: Command = {
  name: 'limit',
  usage:
    'limit QUEUE [--max-in-flight N] [--rate N/1m[/BURST]] [--per-key N] [--enqueue-rate N/1m] [--create]  (the value none removes a limit)',
  summary: 'set or show the concurrency and rate limits of a queue',
  options: {
    'max-in-flight': { type: 'string', meaning: 'maximum number of jobs running at once' },
    rate: { type: 'string', meaning: 'rate limit for job starts, with an optional burst: 100/1m, 100/1m/20' },
    'per-key': { type: 'string', meaning: 'maximum number of jobs running at once per concurrency key' },
    'enqueue-rate': { type: 'string', meaning: 'rate limit for enqueues: 1000/1h' },
    create: { type: 'boolean', meaning: 'use this queue name even if it looks like a typo of an existing one' },
  },
  words: [1, 1],
  wordFlag: 'queue',
  async run(context) {
    const { flags, output } = context
    const policy = defined({
      maxInFlight: countFlag(flags, 'max-in-flight'),
      rate: rateFlag(flags, 'rate'),
      maxPerKey: countFlag(flags, 'per-key'),
      enqueueRate: rateFlag(flags, 'enqueue-rate'),
    })
    const report = await withStore(context, async (store) => {
      const queue = await findQueue(context, store, context.words[0] ?? '', { hasCreate: true })
      if (Object.keys(policy).length > 0) await store.setPolicy(queue, policy)
      return store.policy(queue)
    })
    output.result(report, () => showPolicy(output, report))
    return 0
  },
}

const NONE = 'none'

function countFlag(flags: FlagValues, name: string): number | null | undefined {
  const text = nameFlag(flags, name)?.toLowerCase()
  if (text === undefined || text === NONE) return text === undefined ? undefined : null
  if (!/^\d+$/.test(text))
    throw new UsageError(`--${name}: expected a whole number or 'none'; got ${JSON.stringify(text)}`)
  return Number(text)
}

function rateFlag(flags: FlagValues, name: 'rate' | 'enqueue-rate'): StartRate | null | undefined {
  const text = nameFlag(flags, name)?.toLowerCase()
  if (text === undefined || text === NONE) return text === undefined ? undefined : null
  const [, limit, per, burst] = /^(\d+) *\/ *([^/]+?)(?: *\/ *(\d+))?$/.exec(text) ?? []
  if (limit === undefined || per === undefined || (burst !== undefined && name !== 'rate')) {
    const shape = name === 'rate' ? '100/1m, 100/1m/20' : '100/1m'
    throw new UsageError(`--${name}: expected ${shape} or 'none'; got ${JSON.stringify(text)}`)
  }
  // A unit without a number means one of that unit, as in `100/s` or `100/minute`.
  const span = readDuration(/^[a-z]/i.test(per) ? `1${per}` : per, `--${name}`)
  return { limit: Number(limit), per: span, ...(burst === undefined ? {} : { burst: Number(burst) }) }
}

const showRate = ({ limit, perMs, burst }: RateLimit): string =>
  `${showNumber(limit)} per ${showExactSpan(perMs)}${burst === limit ? '' : `, burst ${showNumber(burst)}`}`

/** Formats the limits of a queue on one line. Returns an empty string if it has none. */
export function limitsLine({ maxInFlight, rate, maxPerKey, enqueueRate }: QueuePolicy): string {
  return [
    maxInFlight === null ? [] : [`max ${showNumber(maxInFlight)} in flight`],
    rate === null ? [] : [`rate ${showRate(rate)}`],
    maxPerKey === null ? [] : [`max ${showNumber(maxPerKey)} per key`],
    enqueueRate === null ? [] : [`enqueue rate ${showRate(enqueueRate)}`],
  ]
    .flat()
    .join('; ')
}

/**
 * Formats a pause, such as `paused for 3 h by anna: provider down`. Returns an empty string if the queue is not paused.
 */
export function pauseText({ paused, pause }: QueuePolicy): string {
  if (!paused || pause === undefined) return paused ? 'paused' : ''
  const { by, reason, since } = pause
  const byText = by === null ? '' : ` by ${by}`
  return `paused for ${showSpan(Math.max(0, Date.now() - since))}${byText}${reason === null ? '' : `: ${reason}`}`
}

export function showPolicy(output: Output, report: QueuePolicyReport): void {
  output.line(
    `queue ${report.queue}: ${[limitsLine(report) || 'no limits', pauseText(report)].filter((text) => text !== '').join('; ')}`,
  )
  const tokens = report.tokens === null ? '' : `, ${showNumber(report.tokens)} more can start now`
  const enqueues = report.enqueueTokens === null ? '' : `, ${showNumber(report.enqueueTokens)} more can be enqueued now`
  output.line(`${showNumber(report.inFlight)} in flight${tokens}${enqueues}`)
  if (report.parked > 0) output.line(`${showNumber(report.parked)} deferred by the per-key limit`)
  if (report.fullKeys.length > 0) output.line(`keys at their limit: ${report.fullKeys.join(', ')}`)
  for (const { reason, count, lastAt } of report.throttles)
    output.line(`${reason}: ${showNumber(count)} times, last at ${new Date(lastAt).toISOString()}`)
}
