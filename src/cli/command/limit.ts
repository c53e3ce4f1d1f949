/** `holdfast limit QUEUE`: sets limits of a queue, takes them away, and shows how much of them is used. */
import type { QueuePolicy, QueuePolicyReport, RateLimit, StartRate } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import { defined, type FlagValues, nameFlag, readDuration, UsageError } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import type { Output } from '../output/output.ts'
import { showExactSpan, showNumber, showSpan } from '../output/text.ts'

export const limitCommand: Command = {
  name: 'limit',
  usage:
    'limit QUEUE [--max-in-flight N] [--rate N/1m[/BURST]] [--per-key N] [--enqueue-rate N/1m] [--create]  (none takes one away)',
  summary: 'limit what runs, starts or is accepted in a queue; without flags show the limits',
  options: {
    'max-in-flight': { type: 'string', meaning: 'how many of its jobs run at once' },
    rate: { type: 'string', meaning: 'how many start in a time, and how many of them at once: 100/1m, 100/1m/20' },
    'per-key': { type: 'string', meaning: 'how many with one concurrency key run at once' },
    'enqueue-rate': { type: 'string', meaning: 'how many are accepted in a time: 1000/1h' },
    create: { type: 'boolean', meaning: 'take the name as it is, although another queue has nearly that one' },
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
  // `100/s`, `100/minute`
  const span = readDuration(/^[a-z]/i.test(per) ? `1${per}` : per, `--${name}`)
  return { limit: Number(limit), per: span, ...(burst === undefined ? {} : { burst: Number(burst) }) }
}

const showRate = ({ limit, perMs, burst }: RateLimit): string =>
  `${showNumber(limit)} in ${showExactSpan(perMs)}${burst === limit ? '' : `, ${showNumber(burst)} at once`}`

/** The limits of a queue in one line; empty: it has none. */
export function limitsLine({ maxInFlight, rate, maxPerKey, enqueueRate }: QueuePolicy): string {
  return [
    maxInFlight === null ? [] : [`${showNumber(maxInFlight)} in flight`],
    rate === null ? [] : [`starts ${showRate(rate)}`],
    maxPerKey === null ? [] : [`${showNumber(maxPerKey)} per key`],
    enqueueRate === null ? [] : [`enqueues ${showRate(enqueueRate)}`],
  ]
    .flat()
    .join('; ')
}

/** `paused for 3 h by anna: provider down`; empty: it is not paused. */
export function pauseText({ paused, pause }: QueuePolicy): string {
  if (!paused || pause === undefined) return paused ? 'paused' : ''
  const { by, reason, since } = pause
  const who = by === null ? '' : ` by ${by}`
  return `paused for ${showSpan(Math.max(0, Date.now() - since))}${who}${reason === null ? '' : `: ${reason}`}`
}

export function showPolicy(output: Output, report: QueuePolicyReport): void {
  output.line(
    `queue ${report.queue}: ${[limitsLine(report) || 'no limits', pauseText(report)].filter((text) => text !== '').join('; ')}`,
  )
  const tokens = report.tokens === null ? '' : `, ${showNumber(report.tokens)} more may start now`
  const enqueues = report.enqueueTokens === null ? '' : `, ${showNumber(report.enqueueTokens)} more are accepted now`
  output.line(`${showNumber(report.inFlight)} in flight${tokens}${enqueues}`)
  if (report.parked > 0) output.line(`${showNumber(report.parked)} set aside, waiting for their key`)
  if (report.fullKeys.length > 0) output.line(`keys at their limit: ${report.fullKeys.join(', ')}`)
  for (const { reason, count, lastAt } of report.throttles)
    output.line(`${reason}: ${showNumber(count)} times, last at ${new Date(lastAt).toISOString()}`)
}
