/** `holdfast limits` lists, pauses and resumes named limits. */
import { limitAdmin } from '../../client/limits/limit-admin.ts'
import type { LimitUsage } from '../../index.ts'
import { type Command, type CommandContext, withStore } from '../command.ts'
import { durationFlag, requireFlag, textFlag, UsageError } from '../input/arguments.ts'
import type { Cell } from '../output/output.ts'
import { showExactSpan, showNumber, showSpan } from '../output/text.ts'

export const namedLimitsCommand: Command = {
  name: 'limits',
  usage: 'limits [NAME] [--key KEY] [--pause --for 30m] [--resume]',
  summary: 'list, pause or resume named limits',
  options: {
    key: { type: 'string', meaning: 'only this key of the limit' },
    pause: { type: 'boolean', meaning: 'pause the key, or else the takes without a key; requires --for' },
    for: { type: 'string', meaning: 'length of the pause: 30s, 2h; it never shortens an earlier pause' },
    resume: { type: 'boolean', meaning: 'end the pause of the key, or else of the takes without a key' },
  },
  words: [0, 1],
  async run(context) {
    const { output } = context
    const { name, key, forMs, isChange } = parseRequest(context)
    const limits = await withStore(context, async (store) => {
      const admin = limitAdmin(store)
      if (isChange && name !== null) await admin.setPause({ name, key }, forMs)
      return admin.list(name, key)
    })
    output.result({ limits }, () => {
      if (limits.length > 0) output.table(['LIMIT', 'KEY', 'STATUS', 'UNITS WAITING', 'USED'], limits.map(toRow))
      else
        output.line(`No ${name === null ? '' : 'such '}named limit is in use. For a queue, run: holdfast limit QUEUE`)
    })
  },
}

function parseRequest({ flags, words: [name] }: CommandContext) {
  requireFlag(flags, 'pause', ['for'])
  const [key, forMs] = [textFlag(flags, 'key'), durationFlag(flags, 'for')]
  const isChange = flags.pause === true || flags.resume === true
  if (flags.pause === true && flags.resume === true) throw new UsageError('pass either --pause or --resume')
  if (flags.pause === true && !forMs) throw new UsageError('--pause requires a positive duration, such as --for 30m')
  if (name === undefined && (isChange || key !== undefined))
    throw new UsageError('--key, --pause and --resume require the name of a limit; list them with: holdfast limits')
  return {
    name: name ?? null,
    key: key ?? null,
    forMs: forMs === undefined ? null : Math.ceil(forMs),
    isChange,
  }
}

const toRow = ({ name, key, pausedUntil, waiting, windows }: LimitUsage): readonly Cell[] => [
  name,
  key ?? '-',
  pausedUntil === null
    ? 'active'
    : { text: `paused for another ${showSpan(Math.max(0, pausedUntil - Date.now()))}`, style: 'yellow' },
  showNumber(waiting),
  windows
    .map(({ used, limit, perMs }) => `${showNumber(used)} of ${showNumber(limit)} per ${showExactSpan(perMs)}`)
    .join(', '),
]
