/** What somebody does to one job. A request that comes twice, by a double click or after an answer that was lost, acts once. */

import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import type { JobId } from '../../../core/job.ts'
import { parseFlag, refuseUnknown } from '../../../core/options/config.ts'
import { reviveEdited, toJson } from '../../../core/values/json-value.ts'
import type { Ability } from '../../api.ts'
import type { JobAct, JobActed } from '../../job-api.ts'
import type { Served } from '../client.ts'
import type { Asked, Routes } from '../context.ts'
import { Requests, requestIdOf } from '../idempotent-requests.ts'
import { jobIdOf, noSuchJob, requireAbility } from './job-access.ts'

const KNOWN = new Set(['requestId', 'input', 'queue', 'runAt', 'force', 'fromStep', 'resume', 'once', 'name', 'value'])

type Acted = Pick<JobActed, 'outcome' | 'id'>
type Act = (asked: Asked, id: JobId, act: JobAct) => Promise<Acted>

/** Of this process. Replays are known to the store itself. */
const requests = new WeakMap<Served, Requests>()

const route =
  (ability: Ability, act: Act) =>
  async (asked: Asked): Promise<JobActed> => {
    requireAbility(asked, ability)
    const id = jobIdOf(asked)
    refuseUnknown(asked.body ?? {}, KNOWN, 'body')
    const requestId = requestIdOf(asked)
    const known = requests.get(asked.served) ?? new Requests()
    requests.set(asked.served, known)
    const acted = await known.once(asked, [ability, id], async () => {
      const result = await act(asked, id, { ...asked.body, requestId })
      asked.told({ action: ability, subject: id })
      return result
    })
    return { nowMs: asked.served.now(), ...acted }
  }

async function replay(asked: Asked, id: JobId, { requestId, queue, runAt, ...act }: JobAct): Promise<Acted> {
  const { served, access } = asked
  if (queue !== undefined && access.queues !== null && !access.queues.includes(queue))
    throw invalidArgument('queue', 'expected one of the queues that you may see')
  const options = {
    ...(queue !== undefined && { queue }),
    ...(act.fromStep !== undefined && { fromStep: act.fromStep }),
    ...(act.resume !== undefined && { resume: act.resume }),
    ...('input' in act && { input: await edited(asked, id, act.input) }),
  }
  const [made] = parseFlag(act.once, 'once')
    ? [await served.replay(id, { ...options, once: true, ...(runAt !== undefined && { runAt }) })]
    : await served.replayOnce([id], {
        ...options,
        mark: `request ${requestId}`,
        ...(runAt !== undefined && { runAt: () => runAt }),
      })
  if (made === 'open')
    throw new HoldfastError('INVALID_STATE', 'the job has not ended; only an ended job can be replayed', {
      details: { jobId: id },
    })
  if (typeof made !== 'object') throw noSuchJob(id)
  return { outcome: 'replayed', id: made.id }
}

/** What was hidden from whoever edited it, and is still there as it was shown, is what it was. */
async function edited({ served, access, redact }: Asked, id: JobId, input: unknown): Promise<unknown> {
  if (!access.inputs) throw new HoldfastError('FORBIDDEN', 'you may not see inputs, and so not edit them')
  const job = await served.get(id)
  if (job === null) throw noSuchJob(id)
  const shown: unknown = JSON.parse(toJson(redact(job.input, { type: job.type, part: 'input' })))
  return reviveEdited(input, shown, job.input)
}

const cancel: Act = async ({ served }, id, { force = false }) => ({
  outcome: await served.cancel(id, { force }),
  id: null,
})

const retry: Act = async ({ served }, id) => {
  await served.retryNow(id)
  return { outcome: 'ready', id: null }
}

/** By its key the store knows a request that comes again, to whatever process. */
const signal: Act = async ({ served }, id, { requestId, name = '', value = null }) => ({
  outcome: await served.signal(id, name, reviveEdited(value, undefined, undefined), { key: `request ${requestId}` }),
  id: null,
})

const remove: Act = async ({ served }, id) => {
  await served.remove(id)
  return { outcome: 'removed', id: null }
}

export const ACT_ROUTES: Routes = {
  'POST jobs/:queue/:id/replay': route('replay', replay),
  'POST jobs/:queue/:id/cancel': route('cancel', cancel),
  'POST jobs/:queue/:id/retry': route('retry', retry),
  'POST jobs/:queue/:id/signal': route('signal', signal),
  'POST jobs/:queue/:id/remove': route('remove', remove),
}
