/** Visits every binary value of a namespace in its stored form. That includes all values that a codec has encoded. */
import type { Backend } from '../../backends/backend.ts'
import type { Reply, ScheduleQuery, StoredField, StoredSchedule } from '../../backends/protocol/index.ts'
import type { Payload } from '../../core/job.ts'
import { nonce } from '../../core/random.ts'
import { mapScheduleInput } from '../../rules/schedules/schedule.ts'
import type { Engine } from '../../worker/engine.ts'
import { ValueSwaps } from './value-swaps.ts'

export interface ScanContext extends Pick<Engine, 'backend' | 'random'> {
  /** The backend without the codec. */
  readonly rawBackend: Backend
}

type MapValue = (value: Uint8Array) => Uint8Array

/** Values that are stored, and replaced, together. */
export interface ValueGroup extends Omit<StoredField, 'data'> {
  readonly values: readonly Uint8Array[]
  /**
   * Stores one replacement per value. Returns false, and stores nothing, if the group has changed or moved. Call it in
   * the order of the page, before reading the next page. Only another scan proves that the old values are gone.
   */
  swap(replacements: readonly Uint8Array[]): Promise<boolean>
}

/** Pages start small, and grow while their values are small. */
const PAGE = { recordsMin: 8, recordsMax: 128, bytes: 1_048_576 } as const

/**
 * Yields pages. A value that exists throughout the scan appears at least once. A value that is written during the scan
 * may not appear, even if it is a copy of an older value, as in a replay.
 */
export async function* scanStoredValues(context: ScanContext): AsyncGenerator<readonly ValueGroup[]> {
  let cursor: string | null = null
  let limit: number = PAGE.recordsMin
  // Schedules come first, because their inputs are copied into jobs.
  do {
    const query: ScheduleQuery = { due: false, after: cursor, limit }
    const schedules: readonly StoredSchedule[] = (await context.rawBackend.call('schedule.list', query)).schedules
    yield schedules.map((schedule) => scheduleGroup(context, schedule))
    cursor = schedules.at(-1)?.id ?? null
  } while (cursor !== null)
  const swaps = new ValueSwaps(context)
  do {
    const page: Reply<'value.scan'> = await context.backend.ask('value.scan', { cursor, limit })
    await swaps.enter(page.partition)
    yield page.fields.map((field) => fieldGroup(swaps, field)).filter(({ values }) => values.length > 0)
    const bytes = page.fields.reduce((sum, { data }) => sum + data.length, 0)
    limit = bytes > PAGE.bytes ? PAGE.recordsMin : Math.min(2 * limit, PAGE.recordsMax)
    cursor = page.cursor
  } while (cursor !== null)
}

function groupOf(
  rewrite: (map: MapValue) => Payload,
  store: (data: Payload) => Promise<boolean>,
): Pick<ValueGroup, 'values' | 'swap'> {
  const values: Uint8Array[] = []
  rewrite((value) => {
    values.push(value)
    return value
  })
  return {
    values,
    swap(replacements) {
      const unused = replacements.values()
      return store(rewrite((value) => unused.next().value ?? value))
    },
  }
}

const fieldGroup = (swaps: ValueSwaps, { data, location }: StoredField): ValueGroup => ({
  location,
  ...groupOf(
    (map) => (typeof data === 'string' ? mapEmbedded(data, map) : map(data)),
    (to) => swaps.swap({ location, from: data, to }),
  ),
})

/** The new revision keeps a process that has already read the schedule from writing the old input back. */
const scheduleGroup = (
  { rawBackend, random }: ScanContext,
  { id, revision, checkAt, body }: StoredSchedule,
): ValueGroup => ({
  location: `schedule ${id}`,
  ...groupOf(
    (map) => mapScheduleInput(body, (input) => (typeof input === 'string' ? input : map(input))),
    async (newBody) => {
      const changes = [{ id, from: revision, to: { revision: nonce(random), checkAt, body: newBody } }]
      return (await rawBackend.call('schedule.change', { changes })).outcomes[0] === 'applied'
    },
  ),
})

/** Each pattern captures the text before a value, and the value. PostgreSQL adds spaces to JSON, and nests it. */
const EMBEDDED: readonly (readonly [RegExp, BufferEncoding])[] = [
  // An error or a log line (see stored-errors.ts).
  [/("encoded\\*": ?\\*")([A-Za-z\d+/=]+)/g, 'base64'],
  // The input of a job that Redis has yet to enqueue.
  [/("base64":")([A-Za-z\d+/=]+)/g, 'base64'],
  // A checkpoint or a signal in PostgreSQL's archive.
  [/("value" ?: "\\\\x)([\da-f]+)/g, 'hex'],
]

function mapEmbedded(text: string, map: MapValue): string {
  let result = text
  for (const [pattern, encoding] of EMBEDDED) {
    result = result.replace(pattern, (match, prefix: string, encoded: string) => {
      const value = Buffer.from(encoded, encoding)
      const mapped = map(value)
      // A user's log field can have one of these names, and would not survive being decoded and encoded.
      return value.equals(mapped) ? match : prefix + Buffer.from(mapped).toString(encoding)
    })
  }
  return result
}
