/** Changes a job that has not started. */

import type { JobDefinition } from '../../../core/job.ts'
import { editedMetadata } from '../../../core/origin.ts'
import { EditCode } from '../../../lua/key-map/codes.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { STATES } from '../dependencies/dependencies.ts'
import { unlessCorrupt } from '../jobs/control.ts'
import { parseJson } from '../jobs/record.ts'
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
  request: Request<'job.edit'>,
  onReady: (queue: string) => void,
): Promise<Reply<'job.edit'>> {
  const { id, payload, priority, runAt, delayMs } = request
  const parsedId = splitJobId(id)
  if (parsedId === null) return { outcome: 'not_found' }
  // An empty argument leaves its field unchanged.
  const args = [
    parsedId.idInQueue,
    payload === undefined ? '' : valueArgument(payload),
    priority ?? '',
    runAt ?? '',
    delayMs ?? '',
  ]
  const isMissing = (reply: RedisReply): boolean => textOf(reply) === EditCode.NOT_FOUND
  const send = async (expected: string): Promise<string> => {
    const allArgs = [...args, ...metadataArguments(request, expected)]
    const reply = textOf(await session.runOnJobs('job_edit', parsedId.queue, allArgs, isMissing))
    if (!reply.startsWith(EditCode.OTHER_METADATA)) return reply
    // The same text can only be refused if the stored bytes are not UTF-8.
    return reply.slice(1) === expected ? EditCode.CORRUPT : send(reply.slice(1))
  }
  const [letter, stateLetter] = await send('null')
  const outcome = unlessCorrupt(decodeLetter(OUTCOMES, letter), id)
  const state = outcome === 'not_found' ? null : decodeLetter(STATES, stateLetter)
  if (outcome === 'not_found' || state === null) return { outcome: 'not_found' }
  if (letter === EditCode.MOVED && state !== 'waiting') onReady(parsedId.queue)
  return { outcome, state }
}

/** Lua cannot merge JSON without changing its numbers, so the client merges it, and the script compares and sets it. */
function metadataArguments(request: Request<'job.edit'>, expected: string): readonly string[] {
  if (request.metadata === undefined && request.label === undefined) return ['', '']
  const stored = parseJson<JobDefinition['metadata']>(expected, 'definition')
  const edited = editedMetadata(stored, request)
  return [edited === stored ? '' : JSON.stringify(edited), expected]
}
