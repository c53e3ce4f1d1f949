/** `holdfast tail STREAM` prints events as they are published, until it receives a signal. */
import { setTimeout as pause } from 'node:timers/promises'
import type { Holdfast, StreamEvent } from '../../index.ts'
import { type Command, type CommandContext, withStore } from '../command.ts'
import { numberFlag } from '../input/arguments.ts'
import { withSignals } from '../signals.ts'
import { findStream, showEvent } from './stream.ts'

const DEFAULT_LAST = 10
/** The poll interval. It grows with the number of partitions, because each one is read separately. */
const POLL_MS = 200
const POLL_MS_PER_PARTITION = 5

export const tailCommand: Command = {
  name: 'tail',
  usage: 'tail STREAM [--last N]',
  summary: 'print the last events of a stream and follow new ones',
  options: {
    last: { type: 'string', meaning: `number of past events to show per partition; default ${DEFAULT_LAST}` },
  },
  words: [1, 1],
  run: (context) => withStore(context, (store) => follow(context, store)),
}

/** Polls all partitions. The events of each poll are printed in order of publication time. */
async function follow(context: CommandContext, store: Holdfast): Promise<void> {
  const { stream: name, partitions } = await findStream(store, context.words[0] ?? '')
  const stream = store.stream(name)
  const last = numberFlag(context.flags, 'last') ?? DEFAULT_LAST
  const positions = partitions.map(({ partition, end }) => ({ partition, after: Math.max(0, end - last) }))
  await withSignals(async ({ stop: signal }) => {
    while (!signal.aborted) {
      const events = (await Promise.all(positions.map((position) => stream.read({ ...position, limit: 1_000 })))).flat()
      for (const { partition, offset } of events) {
        const position = positions[partition]
        if (position !== undefined) position.after = offset
      }
      for (const event of events.sort(byTime)) context.output.result(event, () => showEvent(context.output, event))
      if (events.length > 0) continue
      await pause(POLL_MS + POLL_MS_PER_PARTITION * positions.length, undefined, { signal }).catch(() => undefined)
    }
  })
}

const byTime = (a: StreamEvent, b: StreamEvent): number => a.at - b.at
