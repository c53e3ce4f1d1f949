/** `holdfast keys QUEUE` lists the concurrency keys of a queue with their jobs, limits and pauses. */
import type { KeyInfo, KeyPage } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import { defined, numberFlag, textFlag } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import type { Cell, Output } from '../output/output.ts'
import { keyStatus, overrideLine, showWaiting } from '../output/policy.ts'
import { shellWord, shorten, showNumber, showSpan } from '../output/text.ts'

const STATUS_CHARS = 80

export const keysCommand: Command = {
  name: 'keys',
  usage: 'keys QUEUE [--limit N] [--cursor CURSOR]',
  summary: 'list the concurrency keys of a queue, and what blocks them',
  options: {
    limit: { type: 'string', meaning: 'maximum number of keys; default 100' },
    cursor: { type: 'string', meaning: 'cursor from the previous page' },
  },
  wordFlag: 'queue',
  async run(context) {
    const { flags, output } = context
    const options = defined({ limit: numberFlag(flags, 'limit'), cursor: textFlag(flags, 'cursor') })
    const page = await withStore(context, async (store) => {
      const queue = await findQueue(context, store, context.words[0] ?? '')
      return { queue, ...(await store.keys(queue, options)) }
    })
    output.result(page, () => showKeys(output, page))
  },
}

const toRow = (info: KeyInfo): readonly Cell[] => [
  info.key,
  showWaiting(info),
  showNumber(info.running),
  info.oldestReadyMs === null ? '-' : showSpan(info.oldestReadyMs),
  info.blockedBy === null ? keyStatus(info) : { text: shorten(keyStatus(info), STATUS_CHARS), style: 'yellow' },
  overrideLine(info) || '-',
]

function showKeys(output: Output, { keys, cursor, isPartial }: KeyPage): void {
  if (keys.length > 0)
    output.table(['KEY', 'WAITING', 'RUNNING', 'OLDEST READY', 'STATUS', 'OVERRIDE'], keys.map(toRow))
  else output.line(cursor === null ? 'No keys.' : 'No keys on this page.')
  if (isPartial)
    output.line('Only the front of the backlog was examined. Keys may be missing, and counts may be too low.')
  // A cursor can contain a key, which may start with a hyphen or contain shell syntax.
  if (cursor !== null) output.line({ text: `More: --cursor=${shellWord(cursor)}`, style: 'dim' })
}
