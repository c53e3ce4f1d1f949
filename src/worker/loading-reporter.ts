/**
 * Shows a worker to `explain` and the dashboard while it loads its modules at startup. The worker cannot claim yet, so
 * these heartbeats request no locks, and name no topics and no peer group. A quick start sends none.
 */

import { TaskLocks } from '../actors/kernel/task-locks.ts'
import type { HeartbeatSender } from '../actors/maintenance/heartbeat.ts'
import type { Child } from '../actors/supervisor.ts'
import type { WorkerService } from '../actors/worker-service.ts'
import type { TimerHandle } from '../core/clock.ts'
import type { WorkerEngine, WorkerSettings } from './engine.ts'
import { registerMember } from './registration.ts'
import { LOADING_SUFFIX } from './worker-list.ts'

const SLOW_START_MS = 2_000

export function reportLoading(engine: WorkerEngine, settings: WorkerSettings): WorkerService {
  const { timers } = engine
  const sender = createSender(engine, settings)
  let timer: TimerHandle = null
  let deregistered: Promise<void> | undefined
  const earlyActor: Child = {
    name: 'loading',
    start: async () => {
      timer = timers.set(() => void sender.start(), SLOW_START_MS, true)
    },
    stop: async () => {
      timers.clear(timer)
      if (sender.state === 'active') deregistered = sender.stop()
      await deregistered
    },
  }
  return {
    earlyActor,
    onPoolStarted: () => timers.clear(timer),
    // The record stays until the worker's own heartbeat replaces it, so that the worker never seems to be gone.
    onHeartbeat: () => void earlyActor.stop(),
  }
}

function createSender(engine: WorkerEngine, { id, queues, handlers, leaseMs }: WorkerSettings): HeartbeatSender {
  const identity = { id: id + LOADING_SUFFIX, queues, ...handlers.handledBy(), types: handlers.types, leaseMs }
  return registerMember(engine, identity, {
    locks: new TaskLocks({}),
    // A member counts as a live worker unless it is stopping.
    memberFields: () => ({ isLoading: true, isStopping: true }),
    status: () => ({ concurrency: 0, running: 0, isStopping: false, isLoading: true }),
  })
}
