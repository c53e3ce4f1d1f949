/** `holdfast tail STREAM`: shows events as they are published, until it is told to stop. */
import { setTimeout as pause } from 'node:timers/promises'
import type { EventStream, StreamEvent, StreamInfo } from '../../index.ts'
import { type Command, type CommandContext, withStore } from '../command.ts'
import { numberFlag } from '../input/arguments.ts'
import { catchSignals } from '../signals.ts'
import { findStream, showEvent } from './stream.ts'

const LAST = 10
/** Between two looks, and for each partition, which is read on its own. */
const PAUSE_MS = 200
const PAUSE_MS_A_PARTITION = 5

export const tailCommand: Command = {
  name: 'tail',
  usage: 'tail STREAM [--last N]',
  summary: 'show the last events of a stream, and all that follow',
  options: { last: { type: 'string', meaning: `of each partition, to begin with; default ${LAST}` } },
  words: [1, 1],
  async run(context) {
    await withStore(context, async (store) => {
      const info = await findStream(store, context.words[0] ?? '')
      await follow(context, store.stream(info.stream), info)
    })
    return 0
  },
}

/** Events of one look are shown by the time at which they were published. */
async function follow(context: CommandContext, stream: EventStream, { partitions }: StreamInfo): Promise<void> {
  const last = numberFlag(context.flags, 'last') ?? LAST
  const seen = partitions.map(({ partition, end }) => ({ partition, after: Math.max(0, end - last) }))
  const signals = catchSignals()
  const stopped = new AbortController()
  void signals.first.then(() => stopped.abort())
  try {
    while (!signals.isStopping) {
      const events = (await Promise.all(seen.map((from) => stream.read({ ...from, limit: 1_000 })))).flat()
      for (const { partition, offset } of events) {
        const from = seen[partition]
        if (from !== undefined) from.after = offset
      }
      for (const event of events.sort(byTime)) context.output.result(event, () => showEvent(context.output, event))
      if (events.length > 0) continue
      const { signal } = stopped
      await pause(PAUSE_MS + PAUSE_MS_A_PARTITION * seen.length, undefined, { signal }).catch(() => undefined)
    }
  } finally {
    signals.release()
  }
}

const byTime = (a: StreamEvent, b: StreamEvent): number => a.at - b.at
