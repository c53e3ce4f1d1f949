/** Converts the step records of a real job, from the client or from the CLI, to the checkpoints of a rehearsed job. */
import { encodeValue } from '../../backends/codec.ts'
import { invalidArgument } from '../../core/errors.ts'
import type { Checkpoint, JobId } from '../../core/job.ts'
import { EncryptedValue } from '../../core/values/codec.ts'
import { isPlain, reviveKind } from '../../core/values/json-value.ts'
import type { StepRecord } from '../../definitions/step.ts'
import { headText, type StepHead } from '../../rules/steps/checkpoint.ts'
import { RECORDS_MAX } from '../../rules/steps/checkpoint-cache.ts'
import { type CallbackMarker, callbackSignal, isCallbackName, nameInMarker } from '../../rules/steps/markers.ts'
import { COPIED_EPOCH } from '../../rules/steps/waterfall.ts'
import type { RehearseOptions } from './rehearsal.ts'

const KINDS: readonly unknown[] = ['step', 'transaction', 'sleep', 'signal', 'invoke']
const OUTCOMES: readonly unknown[] = ['done', 'failed', 'timed_out', 'open', 'lost']
const EXPECTED = 'expected the result of `await hf.steps(id)`, or the output of `holdfast steps ID --json`'

export const isFinished = ({ outcome }: StepRecord): boolean => outcome !== 'open' && outcome !== 'lost'

export function parseCheckpoints({ checkpoints = [], results = {} }: RehearseOptions<unknown>): readonly StepRecord[] {
  const parsed: unknown = typeof checkpoints === 'string' ? parseJson(checkpoints) : checkpoints
  const records: unknown = Array.isArray(parsed) ? parsed : Object(parsed).steps
  if (!Array.isArray(records) || records.length > RECORDS_MAX) throw invalidArgument('checkpoints', EXPECTED)
  const names = new Set<string>()
  return Array.from(records, (record: StepRecord, index) => {
    const field = `checkpoints[${index}]`
    if (typeof record?.name !== 'string' || !KINDS.includes(record.kind) || !OUTCOMES.includes(record.outcome))
      throw invalidArgument(field, `lacks a valid name, kind or outcome; ${EXPECTED}`)
    const { name, value } = record
    if (names.has(name)) throw invalidArgument(field, `'${name}' appears twice; pass the steps of one job`)
    names.add(name)
    if (Object.hasOwn(results, name)) return { ...record, value: results[name] }
    if (value instanceof EncryptedValue || value === EncryptedValue.prototype.toJSON())
      throw invalidArgument(
        field,
        `'${name}' is encrypted. Read the steps with the codec, or pass the value in \`results\``,
      )
    return { ...record, value: revive(value) }
  })
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.trim())
  } catch {
    throw invalidArgument('checkpoints', `the text is not JSON; ${EXPECTED}`)
  }
}

/** Restores the types that the CLI prints as tagged objects. */
function revive(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(revive)
  if (!isPlain(value)) return value
  const entries = Object.entries(value).map(([key, item]): [string, unknown] => [key, revive(item)])
  const [only] = entries.length === 1 ? entries : []
  return (only && reviveKind(...only)) ?? Object.fromEntries(entries)
}

export function toCheckpoints(records: readonly StepRecord[], jobId: JobId, now: number): readonly Checkpoint[] {
  return records.map((record, index) => {
    const marker = isCallbackName(record.name) ? toCallbackMarker(record, jobId, now) : null
    const callback = marker !== null && { callback: { signal: marker.signal, until: marker.until } }
    const value = isFinished(record) ? encodeValue(marker ?? record.value, `checkpoints[${index}]`, Infinity) : ''
    return { number: index + 1, head: headText({ ...toHead(record), ...callback }), value }
  })
}

/** A record has no deadline, so an open wait gets none, and starts again with the timeout that the handler passes. */
function toHead(record: StepRecord): StepHead {
  const { name, kind, outcome, failure, durationMs = null } = record
  return {
    ...{ name, durationMs, leaseEpoch: COPIED_EPOCH },
    // A rehearsal runs transactions as steps.
    kind: kind === 'transaction' ? 'step' : kind,
    outcome: isFinished(record) ? outcome : 'open',
    ...(failure && { failure }),
    ...(kind === 'invoke' && outcome === 'failed' && { failedSubJob: { id: 'unknown', index: 0 } }),
  }
}

function toCallbackMarker({ name, at, value }: StepRecord, jobId: JobId, now: number): CallbackMarker {
  const spanMs = new Date(Object(value).expiresAt).getTime() - new Date(at).getTime()
  return { url: '', signal: callbackSignal({ jobId, name: nameInMarker(name) }), until: now + (spanMs || 0) }
}
