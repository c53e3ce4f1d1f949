/** Determines a job's queue and, for a topic, the hash of its ordering key. The store checks that the topic exists. */

import { invalidArgument } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { JobDefinition } from '../../core/job.ts'
import { parseName } from '../../core/options/config.ts'
import type { EnqueueOptions, JobContract } from '../../definitions/job-definition.ts'
import { conflictsWithTopic, parseTopicKey } from '../../definitions/topic.ts'
import { hashOfKey } from '../../partitions/partition.ts'

export type JobPlace = Pick<JobDefinition, 'queue' | 'keyHash'>

type Target = Pick<JobContract, 'type' | 'queue' | 'topic' | 'key'>

export function placeOf(target: Target, input: unknown, options: EnqueueOptions): JobPlace {
  const { queue, priority, key } = options
  const topic = options.topic ?? target.topic
  if (topic === undefined) {
    if (key !== undefined)
      throw invalidArgument('key', 'requires the option topic. For a concurrency limit, use concurrencyKey')
    return { queue: queue === undefined ? target.queue : parseName(queue, 'queue') }
  }
  if (queue !== undefined) throw conflictsWithTopic('queue')
  if (priority !== undefined && priority !== 0) throw conflictsWithTopic('priority')
  return { queue: parseName(topic, 'topic'), keyHash: hashOfKey(parseTopicKey(key ?? keyFrom(target, input))) }
}

function keyFrom({ type, key }: Target, input: unknown): unknown {
  if (key === undefined)
    throw invalidArgument(
      'key',
      `is required for a job in a topic. Set it in the enqueue options or in the definition of '${type}'`,
    )
  try {
    return (key as (input: unknown) => unknown)(input)
  } catch (cause) {
    throw invalidArgument('key', `the key function of '${type}' failed: ${toFailure(cause).message}`)
  }
}
