/**
 * Commands for streams. `streams` lists them with their consumer groups. `stream` reads events, shows lag, resets a
 * group's offset, prunes old events or deletes the stream.
 */

import type { EventStream, GroupInfo, Holdfast, StreamEvent, StreamInfo } from '../../index.ts'
import { type Command, type CommandContext, listCommand, withStore } from '../command.ts'
import {
  defined,
  durationFlag,
  type FlagValues,
  missingArgument,
  numberFlag,
  textFlag,
  UsageError,
} from '../input/arguments.ts'
import { didYouMean, unknownAction } from '../input/suggestions.ts'
import { jsonOrSize } from '../output/large-value.ts'
import type { Cell, Output } from '../output/output.ts'
import { shorten, showExactSpan, showNumber } from '../output/text.ts'

const VALUE_CHARS = 2_000

export const streamsCommand: Command = listCommand({
  name: 'streams',
  summary: 'list streams with their event counts and the lag of each consumer group',
  load: (store) => store.streams(),
  show: showStreams,
  emptyHint: 'Create one with hf.stream().',
})

function showStreams(output: Output, streams: readonly StreamInfo[]): void {
  const rows = streams.flatMap(({ stream, partitions, keep, groups }) => {
    const events = partitions.reduce((sum, { first, end }) => sum + end + 1 - first, 0)
    const streamCells = [
      { text: stream, style: 'bold' },
      showNumber(partitions.length),
      showNumber(events),
      retentionText(keep),
    ]
    const [first = ['-', '-', '-'], ...others] = groups.map(groupCells)
    return [[...streamCells, ...first], ...others.map((cells) => ['', '', '', '', ...cells])] as (readonly Cell[])[]
  })
  output.table(['STREAM', 'PARTITIONS', 'EVENTS', 'RETENTION', 'GROUP', 'LAG', 'CONSUMERS'], rows)
}

function retentionText({ ageMs, events }: StreamInfo['keep']): string {
  const parts = [
    ...(ageMs === null ? [] : [showExactSpan(ageMs)]),
    ...(events === null ? [] : [`${showNumber(events)} per partition`]),
  ]
  return parts.join(', ') || 'forever'
}

function groupCells({ group, lag, partitions }: GroupInfo): readonly Cell[] {
  const stopped = partitions.filter(({ isStopped }) => isStopped).length
  const consumers = new Set(partitions.flatMap(({ consumer }) => (consumer === null ? [] : [consumer]))).size
  const state: Cell =
    stopped === 0
      ? showNumber(consumers)
      : { text: `${showNumber(consumers)}, ${showNumber(stopped)} partitions stopped`, style: 'red' }
  return [group, showNumber(lag), state]
}

/** Prints one event on one line. */
export function showEvent(output: Output, { partition, offset, at, type, key, value }: StreamEvent): void {
  const position = { text: `${new Date(at).toISOString()} ${partition}/${offset} `, style: 'dim' } as const
  const keyText = key === null ? '' : ` ${key}`
  output.line(
    position,
    { text: type, style: 'bold' },
    { text: keyText, style: 'cyan' },
    ` ${shorten(jsonOrSize(value), VALUE_CHARS)}`,
  )
}

interface ActionInput {
  readonly context: CommandContext
  readonly store: Holdfast
  readonly info: StreamInfo
  readonly stream: EventStream
  /** The arguments after the stream name. */
  readonly words: readonly string[]
}

interface Action {
  readonly flags: readonly string[]
  run(input: ActionInput): Promise<void>
}

const ACTIONS: ReadonlyMap<string, Action> = new Map<string, Action>([
  ['read', { flags: ['partition', 'after', 'limit'], run: read }],
  ['lag', { flags: [], run: lag }],
  ['reset', { flags: ['to', 'partition'], run: reset }],
  ['prune', { flags: ['through', 'older-than', 'partition', 'force'], run: prune }],
  ['delete', { flags: ['force'], run: deleteStream }],
])

export const streamCommand: Command = {
  name: 'stream',
  usage:
    'stream read STREAM [--partition P] [--after N] [--limit N] | stream lag STREAM [GROUP] | stream reset STREAM GROUP --to start|end|N [--partition P] | stream prune STREAM [--through N] [--older-than 30d] [--partition P] [--force] | stream delete STREAM [--force]',
  summary: 'read a stream, show or reset the offsets of a consumer group, prune old events, or delete it',
  options: {
    partition: { type: 'string', meaning: 'partition number; optional if the stream has only one' },
    after: { type: 'string', meaning: 'read: only events after this offset' },
    limit: { type: 'string', meaning: 'read: maximum number of events; default 100, at most 1000' },
    to: { type: 'string', meaning: 'reset: start, end, or the offset of the last event to treat as acknowledged' },
    through: { type: 'string', meaning: 'prune: remove events up to and including this offset' },
    'older-than': { type: 'string', meaning: 'prune: remove events that are at least this old' },
    force: {
      type: 'boolean',
      meaning: 'prune: also remove events that a group has not acknowledged; delete: stop active consumers',
    },
  },
  words: [1, 3],
  async run(context) {
    const [name = '', streamName, ...words] = context.words
    const action = ACTIONS.get(name)
    if (action === undefined) throw unknownAction(name, ACTIONS.keys(), streamCommand)
    if (streamName === undefined) throw missingArgument(streamCommand)
    const unexpectedOption = Object.keys(streamCommand.options ?? {}).find(
      (flag) => context.flags[flag] !== undefined && !action.flags.includes(flag),
    )
    if (unexpectedOption !== undefined) throw new UsageError(`stream ${name} does not accept --${unexpectedOption}`)
    await withStore(context, async (store) => {
      const info = await findStream(store, streamName)
      await action.run({ context, store, info, stream: store.stream(info.stream), words })
    })
  },
}

/** Finds an existing stream, so that a mistyped name does not create one. */
export async function findStream(store: Holdfast, name: string): Promise<StreamInfo> {
  const streams = await store.streams()
  const found = streams.find(({ stream }) => stream === name.trim())
  if (found !== undefined) return found
  if (name.trim() === '$jobs')
    throw new UsageError(
      'there is no stream $jobs because the job event feed is disabled; pass { feed: true } to connect()',
    )
  const names = streams.map(({ stream }) => stream)
  throw new UsageError(`there is no stream ${name}${didYouMean(name, names, '; holdfast streams lists them')}`)
}

/** Returns the partition from `--partition`, which is optional if the stream has only one. */
function partitionFlag(flags: FlagValues, { stream, partitions }: StreamInfo): number {
  const partition = numberFlag(flags, 'partition') ?? (partitions.length === 1 ? 0 : undefined)
  if (partition === undefined)
    throw new UsageError(`${stream} has ${partitions.length} partitions: choose one with --partition`)
  if (partitions[partition] === undefined) throw new UsageError(`${stream} has no partition ${partition}`)
  return partition
}

async function read({ context: { flags, output }, info, stream }: ActionInput): Promise<void> {
  const options = { after: numberFlag(flags, 'after'), limit: numberFlag(flags, 'limit') }
  const events = await stream.read({ partition: partitionFlag(flags, info), ...defined(options) })
  output.result({ events }, () => {
    if (events.length === 0) output.line('No events.')
    for (const event of events) showEvent(output, event)
  })
}

function findGroup({ stream, groups }: StreamInfo, name: string): GroupInfo {
  const found = groups.find(({ group }) => group === name.trim())
  if (found !== undefined) return found
  const names = groups.map(({ group }) => group)
  throw new UsageError(`${stream} has no group ${name}${didYouMean(name, names)}`)
}

async function lag({ context: { output }, info, words: [groupName] }: ActionInput): Promise<void> {
  const groups = groupName === undefined ? info.groups : [findGroup(info, groupName)]
  output.result({ stream: info.stream, groups }, () => {
    if (groups.length === 0) output.line(`${info.stream} has no consumer groups.`)
    else output.table(['GROUP', 'PARTITION', 'OFFSET', 'LAG', 'MISSED', 'CONSUMER'], groups.flatMap(lagRows))
  })
}

const lagRows = ({ group, partitions }: GroupInfo): readonly (readonly Cell[])[] =>
  partitions.map(({ partition, offset, lag, missed, consumer, isStopped }) => [
    ...[group, String(partition), showNumber(offset), showNumber(lag), showNumber(missed)],
    isStopped ? { text: `${consumer} (stopped)`, style: 'red' } : (consumer ?? '-'),
  ])

async function reset({ context: { flags, output }, info, stream, words: [groupName] }: ActionInput): Promise<void> {
  const to = textFlag(flags, 'to')
  if (groupName === undefined || to === undefined) throw missingArgument(streamCommand)
  const { group } = findGroup(info, groupName)
  const isEndpoint = to === 'start' || to === 'end'
  if (isEndpoint && flags.partition !== undefined)
    throw new UsageError('--partition requires an offset; start and end apply to all partitions')
  if (!isEndpoint && !/^\d+$/.test(to)) throw new UsageError(`--to: expected start, end or an offset; got '${to}'`)
  await stream.seek(group, isEndpoint ? to : { partition: partitionFlag(flags, info), offset: Number(to) })
  const newLag = await stream.lag(group)
  output.result(
    { stream: info.stream, group, lag: newLag },
    `the lag of ${group} on ${info.stream} is now ${showNumber(newLag)} events`,
  )
}

async function prune({ context: { flags, output }, info, stream }: ActionInput): Promise<void> {
  const through = numberFlag(flags, 'through')
  const olderThan = durationFlag(flags, 'older-than')
  if (through === undefined && flags.partition !== undefined) throw new UsageError('--partition requires --through')
  const position = through === undefined ? undefined : { partition: partitionFlag(flags, info), offset: through }
  const options = defined({ through: position, olderThan, force: flags.force === true })
  const result = await stream.prune(options)
  output.result({ stream: info.stream, ...result }, () => {
    output.line(`removed ${showNumber(result.removed)} events from ${info.stream}`)
    for (const { group, events } of result.missed)
      output.line({ text: `${group} had not acknowledged ${showNumber(events)} of them`, style: 'yellow' })
  })
}

async function deleteStream({ context: { flags, output }, store, info, words }: ActionInput): Promise<void> {
  if (words.length > 0) throw new UsageError('stream delete takes one stream name, and deletes all of its groups')
  const deleted = await store.deleteStream(info.stream, { force: flags.force === true })
  output.result({ stream: info.stream, deleted }, `deleted the stream ${info.stream}`)
}
