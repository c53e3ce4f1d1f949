/**
 * Decides from a worker's heartbeat whether the worker can run a job. A heartbeat lists a limited number of names, so
 * a worker that omitted some may serve any queue or handle any type.
 */

interface QueueAndType {
  readonly queue: string
  readonly type: string
}

export interface WorkerHandlers {
  readonly queues: readonly string[]
  readonly moreQueues: number
  readonly types: readonly string[]
  readonly moreTypes: number
  readonly queueTypes?: readonly QueueAndType[]
}

export const mayServe = (worker: WorkerHandlers, queue: string): boolean =>
  worker.moreQueues > 0 || worker.queues.includes(queue)

export function mayRun(worker: WorkerHandlers, { queue, type }: QueueAndType): boolean {
  if (!mayServe(worker, queue)) return false
  const handlers = worker.queueTypes?.filter((handler) => handler.type === type) ?? []
  if (handlers.length > 0) return handlers.some((handler) => handler.queue === queue)
  return worker.moreTypes > 0 || worker.types.includes(type)
}
