/** Changes a job that has not started. */
import { EditCode } from '../../../lua/key-map/codes.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { STATES } from '../dependencies/dependencies.ts'
import { unlessCorrupt } from '../jobs/control.ts'
import { decodeLetter, textOf } from '../reply.ts'
import { type RedisSession, splitJobId } from '../session.ts'
import { valueArgument } from '../value-argument.ts'

const OUTCOMES: Readonly<Record<string, 'edited' | 'started' | 'not_found' | 'damaged'>> = {
  [EditCode.EDITED]: 'edited',
  [EditCode.MOVED]: 'edited',
  [EditCode.ALREADY_STARTED]: 'started',
  [EditCode.NOT_FOUND]: 'not_found',
  [EditCode.CORRUPT]: 'damaged',
}

/** Calls `onReady` if the job may start sooner than before. */
export async function edit(
  session: RedisSession,
  { id, payload, priority, runAt, delayMs, metadata }: Request<'job.edit'>,
  onReady: (queue: string) => void,
): Promise<Reply<'job.edit'>> {
  const parsedId = splitJobId(id)
  if (parsedId === null) return { outcome: 'not_found' }
  // An empty argument leaves its field unchanged.
  const args = [
    parsedId.idInQueue,
    payload === undefined ? '' : valueArgument(payload),
    priority ?? '',
    runAt ?? '',
    delayMs ?? '',
    metadata === undefined ? '' : JSON.stringify(metadata),
  ]
  const [letter, stateLetter] = textOf(
    await session.runOnJobs('job_edit', parsedId.queue, args, (reply) => textOf(reply) === EditCode.NOT_FOUND),
  )
  const outcome = unlessCorrupt(decodeLetter(OUTCOMES, letter), id)
  const state = outcome === 'not_found' ? null : decodeLetter(STATES, stateLetter)
  if (outcome === 'not_found' || state === null) return { outcome: 'not_found' }
  if (letter === EditCode.MOVED && state !== 'waiting') onReady(parsedId.queue)
  return { outcome, state }
}
