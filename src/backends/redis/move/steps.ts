/** Moves the checkpoints, signals and replays of a job. `StepField` in the key map has their format. */
import { Key, StepField } from '../../../lua/key-map/keys.ts'
import { StepHeader } from '../../../lua/key-map/records.ts'
import type { JobSteps, MovedJob, StoredCheckpoint } from '../../protocol/index.ts'
import { NEVER } from '../jobs/definition.ts'
import { parseJson } from '../jobs/record.ts'
import { replays as readReplays, steps as readSteps, signalHead } from '../steps/checkpoints.ts'
import { valueArgument } from '../value-argument.ts'
import { timeText } from './format.ts'
import type { Slot } from './slot.ts'

export async function exportSteps(slot: Slot, { id, state }: MovedJob, header: string): Promise<Partial<MovedJob>> {
  if (header.startsWith(StepHeader.DELETED_PREFIX)) return {}
  const steps: StoredCheckpoint[] = []
  let page: JobSteps | null | undefined
  do {
    page = (await readSteps(slot.session, { queries: [{ id, after: steps.at(-1)?.number ?? 0 }] })).jobs[0]
    steps.push(...(page?.steps ?? []))
  } while (page?.more)
  const { signalCount: count = 0, signals: pending = [] } = page ?? {}
  const fields = Array.from(
    { length: count },
    (_, index) => `${StepField.KEY_DIGEST}${index + 1} ${slot.idInQueue(id)}`,
  )
  const keyDigests = (await slot.texts(Key.steps, fields)).filter((digest) => digest !== null).sort()
  const [ownLines = '', firstReplay] = header.split(StepHeader.REPLAY_PREFIX)
  const awaits = ownLines
    .split('\n')
    .slice(1)
    .map((name) => parseJson<string>(name, 'signal'))
  const [replays = []] = firstReplay === undefined ? [] : (await readReplays(slot.session, { ids: [id] })).replays
  return {
    ...(steps.length > 0 && { steps }),
    ...(count > 0 && { signals: { count, pending, keyDigests } }),
    ...(state === 'scheduled' && awaits.length > 0 && { awaits }),
    ...(replays.length > 0 && { replays }),
  }
}

export function importSteps(slot: Slot, id: string, job: MovedJob, sweepAt: number): void {
  if (!(job.steps || job.signals || job.replays || job.isSuspended)) return
  const { steps = [], awaits = [], replays = [] } = job
  const { count = 0, pending = [], keyDigests = [] } = job.signals ?? {}
  for (const { number, at, head, value } of steps)
    slot.set(Key.steps, `${StepField.CHECKPOINT}${number} ${id}`, valueArgument(value, `${timeText(at)}${head}\n`))
  for (const { number, at, value, ...signal } of pending)
    slot.set(
      Key.steps,
      `${StepField.SIGNAL}${number} ${id}`,
      valueArgument(value, `${timeText(at)}${signalHead(signal)}\n`),
    )
  for (const [index, digest] of keyDigests.entries()) {
    slot.set(Key.steps, `${StepField.KEY_DIGEST}${index + 1} ${id}`, digest)
    slot.set(Key.steps, `${StepField.SEEN_KEY}${digest} ${id}`, '')
  }
  const header = [
    `${steps.at(-1)?.number ?? 0} ${count} ,`,
    ...pending.map(({ number }) => `${number},`),
    ...awaits.map((name) => `\n${JSON.stringify(name)}`),
    // A confirmed replay is listed twice (see signal_forward.lua).
    ...replays.map((replay) => (StepHeader.REPLAY_PREFIX + replay).repeat(2)),
  ]
  slot.set(Key.steps, StepField.HEADER + id, header.join(''))
  // NEVER marks a replayed dead letter (see count_replayed.lua).
  slot.add(Key.closed_step_index, job.state === 'dlq' && replays.length > 0 ? NEVER : sweepAt, id)
}
