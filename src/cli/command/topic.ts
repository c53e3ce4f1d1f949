/**
 * Commands for topics. `topics` lists their partitions. `topic` unblocks a partition or changes the partition count.
 */

import type { Holdfast, JobId, PartitionInfo, TopicInfo } from '../../index.ts'
import { type Command, type CommandContext, listCommand, withStore } from '../command.ts'
import { defined, missingArgument, nameFlag, textFlag, UsageError } from '../input/arguments.ts'
import { findJob } from '../input/find-job.ts'
import { didYouMean, unknownAction } from '../input/suggestions.ts'
import { stateCell } from '../output/explanation.ts'
import type { Cell, Output } from '../output/output.ts'
import { showNumber, showSpan } from '../output/text.ts'

export const topicsCommand: Command = listCommand({
  name: 'topics',
  summary: 'list the partitions of each topic with their depth, head job and owner',
  load: (store) => store.topics(),
  show: showTopics,
  emptyHint: 'Declare them in the topics option of connect().',
})

function showTopics(output: Output, topics: readonly TopicInfo[]): void {
  const rows = topics.flatMap(({ topic, partitions, draining }) => [
    ...draining.map((info) => toRow(topic, `${info.partition} (draining)`, info)),
    ...partitions.map((info) => toRow(topic, String(info.partition), info)),
  ])
  output.table(['TOPIC', 'PARTITION', 'DEPTH', 'HEAD', 'STATE', 'AGE', 'OWNER'], rows)
}

const toRow = (topic: string, partition: string, { depth, head, owner }: PartitionInfo): readonly Cell[] => [
  topic,
  partition,
  showNumber(depth),
  head === null ? '-' : { text: head.id, style: 'id' },
  head === null ? '-' : stateCell(head.state),
  head === null ? '-' : showSpan(head.ageMs),
  owner ?? '-',
]

const FAIL_HEAD = 'fail-head'
const REPARTITION = 'repartition'

export const topicCommand: Command = {
  name: 'topic',
  usage: `topic ${FAIL_HEAD} TOPIC PARTITION [--id ID] [--reason TEXT] | topic ${REPARTITION} TOPIC PARTITIONS`,
  summary: 'dead-letter the job that blocks a partition, or change the number of partitions',
  options: {
    id: { type: 'string', meaning: 'only if this job is the head' },
    reason: { type: 'string', meaning: "reason, stored as the job's last error" },
  },
  words: [1, 3],
  async run(context) {
    const [action = '', topicName, number] = context.words
    if (action !== FAIL_HEAD && action !== REPARTITION)
      throw unknownAction(action, [FAIL_HEAD, REPARTITION], topicCommand)
    const run = action === FAIL_HEAD ? failHead : repartition
    if (topicName === undefined || number === undefined) throw missingArgument(topicCommand)
    if (!/^\d+$/.test(number)) {
      const expected = action === FAIL_HEAD ? 'a partition number (see holdfast topics)' : 'a number of partitions'
      throw new UsageError(`expected ${expected} after the topic; got '${number}'`)
    }
    await withStore(context, async (store) => run(context, store, await findTopic(store, topicName), Number(number)))
  },
}

type Action = (context: CommandContext, store: Holdfast, topic: string, number: number) => Promise<void>

const failHead: Action = async ({ flags, output }, store, topic, partition) => {
  const idFlag = nameFlag(flags, 'id')
  const id: JobId | undefined = idFlag === undefined ? undefined : await findJob(store, idFlag)
  const failedId = await store.failHead(topic, partition, defined({ id, reason: textFlag(flags, 'reason') }))
  output.result({ topic, partition, id: failedId }, () =>
    output.line({ text: failedId, style: 'id' }, ' was dead-lettered; the next job in the partition can start'),
  )
}

const repartition: Action = async ({ flags, output, warn }, store, topic, partitions) => {
  const [flag] = ['id', 'reason'].filter((name) => flags[name] !== undefined)
  if (flag !== undefined) throw new UsageError(`--${flag} only applies to topic ${FAIL_HEAD}`)
  await store.repartition(topic, partitions)
  output.result({ topic, partitions }, `topic ${topic} has ${showNumber(partitions)} partitions`)
  warn(`now update connect() in every process: topics: { '${topic}': { partitions: ${partitions} } }`)
}

async function findTopic(store: Holdfast, input: string): Promise<string> {
  const topic = input.trim()
  const names = (await store.topics()).map((info) => info.topic)
  if (names.includes(topic)) return topic
  throw new UsageError(`there is no topic ${topic}${didYouMean(topic, names)}`)
}
