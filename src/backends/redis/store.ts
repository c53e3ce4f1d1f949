/** The Redis store as the table of messages: each is one or a few atomic scripts, in the slot of its lane. */

import type { Clock, Timers } from '../../core/clock.ts'
import { lanesLeftBy, topicsToHandOver } from '../freed.ts'
import type { BackendHandlers } from '../protocol/index.ts'
import { ahead } from './ahead.ts'
import { cancel, health, maintain, promote } from './control.ts'
import { enqueue } from './enqueue.ts'
import { makeLinks, tellChildren } from './job-links.ts'
import type { LaneListener } from './lane-listener.ts'
import { LaneRegistry } from './lane-registry.ts'
import { reap, renew } from './lease.ts'
import { getJobs } from './linked-jobs.ts'
import { linksDue } from './links-due.ts'
import { listJobs } from './list.ts'
import { MixedLanes } from './mixed-lanes.ts'
import { logs, note, states } from './note.ts'
import { policy } from './policy.ts'
import { readJobs } from './read.ts'
import { purge, remove } from './remove.ts'
import { changeSchedules, listSchedules, type ScheduleContext } from './schedule.ts'
import { readSeries } from './series.ts'
import type { RedisSession } from './session.ts'
import { readStats } from './stats.ts'
import { enqueueWithSteps, inheritsSteps, signal, steps } from './step.ts'
import { Streams } from './streams.ts'
import { lookAtTopics } from './topic.ts'
import { Turn, type TurnListener } from './turn.ts'
import { beat, listWorkers } from './worker.ts'

export interface RedisStoreOptions {
  readonly clock: Clock
  readonly timers: Timers
  readonly lanes: LaneListener
  /** Told of lanes in which somebody waits for ends, when there are some, and of streams in the same way. */
  readonly onEnded: (lane: string) => void
}

export class RedisStore {
  readonly session: RedisSession
  readonly registry: LaneRegistry
  readonly streams: Streams
  private readonly lanes: LaneListener
  private readonly clock: Clock
  private readonly enqueuing: ScheduleContext
  private readonly turns: TurnListener

  constructor(session: RedisSession, { clock, timers, lanes, onEnded }: RedisStoreOptions) {
    this.session = session
    this.registry = new LaneRegistry(session, clock)
    this.streams = new Streams({ session, timers, clock, registry: this.registry, onPublished: onEnded })
    this.lanes = lanes
    this.clock = clock
    this.enqueuing = { session, registry: this.registry, statesOf: this.statesOf, lanes, clock }
    this.turns = {
      left: (lane, isClaimed) => lanes.left(lane, isClaimed),
      freed: (lane) => lanes.ready(lane),
      ended: onEnded,
      strange: (lane) => lanes.strange(lane),
      mixed: new MixedLanes(clock),
    }
  }

  private readonly onReady = (lane: string): void => this.lanes.ready(lane)

  private readonly onRemoved = (lane: string): void => {
    this.turns.ended(lane)
    // What stood behind it can start.
    if (this.session.isTopic(lane)) this.lanes.ready(lane)
  }

  private readonly statesOf = async (ids: readonly string[]) => (await states(this.session, { ids })).states

  readonly handlers = {
    'job.enqueue': (request) =>
      (request.jobs.some(inheritsSteps) ? enqueueWithSteps : enqueue)(this.enqueuing, request),
    'job.turn': async (request) => {
      // After a change of server what is held is renewed before anything is claimed.
      // @guard redis-renews-before-claiming
      if (request.claims.length > 0) await this.session.servers.settled()
      const reply = await new Turn(this.session, request, this.turns).take()
      for (const topic of topicsToHandOver(request, reply)) this.onReady(topic)
      return reply
    },
    'lease.renew': (request) => renew(this.session, request),
    'lease.reap': (request) => reap(this.context, request),
    'job.note': (request) => note(this.session, request),
    'job.logs': (request) => logs(this.session, request),
    'job.steps': (request) => steps(this.session, request),
    'job.signal': (request) => signal(this.session, request, this.onReady),
    'job.states': (request) => states(this.session, request),
    'job.cancel': (request) => cancel(this.session, request, this.onReady),
    'job.remove': (request) => remove(this.session, request, this.onRemoved),
    'job.promote': (request) => promote(this.session, request, this.onReady),
    'job.get': (request) => getJobs(this.session, request),
    'job.ahead': (request) => ahead(this.session, request),
    'job.list': async (request) => {
      const lanes = request.lane === null ? await this.registry.list() : [request.lane]
      return listJobs({ session: this.session, clock: this.clock }, request, lanes)
    },
    'job.history': async ({ ids }) => ({
      attempts: (await readJobs(this.session, ids, 'attempts')).map((view) => view?.attempts ?? []),
    }),
    'queue.stats': (request) => readStats(this.context, request),
    'queue.policy': (request) => policy(this.context, request),
    'queue.purge': (request) => purge(this.session, request, this.onRemoved),
    'store.maintain': async (request) => {
      const reply = await maintain(this.context, request)
      // Whatever is wrong with a stream, jobs come first.
      return reply.more ? reply : { ...reply, more: await this.streams.pruneFeed() }
    },
    'topic.look': (request) => lookAtTopics(this.context, request),
    'schedule.change': (request) => changeSchedules(this.enqueuing, request),
    'schedule.list': (request) => listSchedules(this.enqueuing, request),
    'link.make': (request) => makeLinks(this.context, request),
    'link.tell': (request) => tellChildren({ ...this.context, lanes: this.lanes, onEnded: this.turns.ended }, request),
    'link.due': (request) => linksDue(this.context, request),
    'worker.beat': async (request) => {
      const reply = await beat(this.session, request)
      for (const lane of lanesLeftBy(request)) this.lanes.strange(lane)
      return reply
    },
    'worker.list': (request) => listWorkers(this.session, request),
    'store.health': (request) => health(this.session, request),
    'store.series': (request) => readSeries(this.session, request),
    'stream.look': (request) => this.streams.look(request),
    'stream.publish': (request) => this.streams.publish(request),
    'stream.read': (request) => this.streams.read(request),
    'stream.group': (request) => this.streams.group(request),
    'stream.prune': (request) => this.streams.prune(request),
  } satisfies BackendHandlers

  private get context() {
    return { session: this.session, registry: this.registry, onReady: this.onReady }
  }
}
