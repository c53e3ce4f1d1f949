/** The routes about schedules and topics. */

import { HoldfastError, invalidArgument } from '../../../core/errors.ts'
import type { JobId, JobRecord } from '../../../core/job.ts'
import { refuseUnknown } from '../../../core/options/config.ts'
import type { Schedules, Topics } from '../../api.ts'
import type { Board } from '../cache.ts'
import type { ServedSchedule } from '../client.ts'
import type { Asked, Route, Routes } from '../context.ts'
import type { Requests } from '../idempotent-requests.ts'
import { maySee, requireAbility } from '../jobs/job-access.ts'
import { rowOf, shownRecord } from '../jobs/job-view.ts'

const NEXT = 5
/** Schedules whose last run is shown. */
const LAST_MAX = 100
const FAIL_HEAD = new Set(['requestId', 'partition', 'id', 'reason'])
const ONLY_ID = new Set(['requestId'])

async function showSchedules({ served, access, redact }: Asked): Promise<Schedules> {
  const schedules = (await served.schedules({ next: NEXT })).filter(({ queue }) => maySee(access, queue))
  const ids = schedules.slice(0, LAST_MAX).flatMap(({ lastJobId }) => lastJobId ?? [])
  const jobs = await Promise.all(ids.map((id) => served.get(id)))
  const found = new Map<JobId, JobRecord>(jobs.flatMap((job) => (job === null ? [] : [[job.id, job] as const])))
  return {
    nowMs: served.now(),
    schedules: schedules.map((schedule) => {
      const last = schedule.lastJobId === null ? undefined : found.get(schedule.lastJobId)
      return { ...shownSchedule(schedule), last: last === undefined ? null : rowOf(shownRecord(last, redact)) }
    }),
  }
}

/** Its input is none of this. */
const shownSchedule = (schedule: ServedSchedule) => {
  const { id, type, queue, cron, everyMs, timeZone, overlap, catchUp, isPaused, nextAt, next, skipped, missed } =
    schedule
  return { id, type, queue, cron, everyMs, timeZone, overlap, catchUp, isPaused, nextAt, next, skipped, missed }
}

type Does = (asked: Asked, id: string) => Promise<JobId | null>

const ACTS: Readonly<Record<'run' | 'pause' | 'resume', Does>> = {
  run: async ({ served }, id) => (await served.runSchedule(id)).id,
  pause: async ({ served }, id) => {
    await served.pauseSchedule(id)
    return null
  },
  resume: async ({ served }, id) => {
    await served.resumeSchedule(id)
    return null
  },
}

const scheduleAct =
  (name: keyof typeof ACTS, board: Board, requests: Requests): Route =>
  async (asked) => {
    const { params, access, served, told } = asked
    const { id: scheduleId = '' } = params
    requireAbility(asked, name === 'run' ? 'run' : 'pause')
    refuseUnknown(asked.body, ONLY_ID, 'body')
    const id = await requests.once(asked, ['schedule', name, scheduleId], async () => {
      const isHidden =
        access.queues !== null &&
        !(await served.schedules({ next: 0 })).some((each) => each.id === scheduleId && maySee(access, each.queue))
      if (isHidden) throw new HoldfastError('SCHEDULE_NOT_FOUND', `there is no schedule ${scheduleId}`)
      const made = await ACTS[name](asked, scheduleId)
      told({ action: `${name}-schedule`, subject: scheduleId })
      return made
    })
    board.schedules.renew()
    return { nowMs: served.now(), outcome: 'done', id }
  }

async function showTopics({ served, access }: Asked): Promise<Topics> {
  const topics = (await served.topics()).filter(({ topic }) => maySee(access, topic))
  return {
    nowMs: served.now(),
    topics: topics.map(({ topic, partitions }) => ({
      topic,
      partitions: partitions.map(({ partition, depth, head, owner, epoch }) => ({
        partition,
        depth,
        head,
        owner,
        epoch,
      })),
    })),
  }
}

const failHead =
  (board: Board, requests: Requests): Route =>
  async (asked) => {
    const { params, access, served, told, body } = asked
    const { topic = '' } = params
    requireAbility(asked, 'fail-head')
    if (!maySee(access, topic)) throw new HoldfastError('FORBIDDEN', `you may not see topic ${topic}`)
    refuseUnknown(body, FAIL_HEAD, 'body')
    const { partition, id, reason } = body ?? {}
    if (typeof partition !== 'number') throw invalidArgument('partition', 'expected a number')
    // Without it a head would go that nobody has seen.
    if (typeof id !== 'string') throw invalidArgument('id', 'expected the id of the head')
    if (reason !== undefined && typeof reason !== 'string') throw invalidArgument('reason', 'expected text')
    await requests.once(asked, ['fail-head', topic], async () => {
      await served.failHead(topic, partition, { id, ...(reason !== undefined && reason !== '' && { reason }) })
      told({ action: 'fail-head', subject: id })
    })
    board.topics.renew()
    return { nowMs: served.now(), outcome: 'done', id }
  }

export const scheduleRoutes = (board: Board, requests: Requests): Routes => ({
  'GET schedules': showSchedules,
  'POST schedules/:id/run': scheduleAct('run', board, requests),
  'POST schedules/:id/pause': scheduleAct('pause', board, requests),
  'POST schedules/:id/resume': scheduleAct('resume', board, requests),
  'GET topics': showTopics,
  'POST topics/:topic/fail-head': failHead(board, requests),
})
