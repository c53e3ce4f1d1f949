/** Starts and tracks the stream consumers of a client, and stops them when the client closes. */
import { closed } from '../../actors/kernel/store-call.ts'
import { Quarantine } from '../../actors/streams/quarantine.ts'
import { invalidArgument } from '../../core/errors.ts'
import { parseName, refuseUnknown, show } from '../../core/options/config.ts'
import { type ConsumeHandler, type ConsumeOptions, type LoopOptions, parseConsume } from '../../definitions/consumer.ts'
import { Consumer } from '../../worker/consumer.ts'
import { ConsumerRuntime } from '../../worker/consumer-runtime.ts'
import type { Engine } from '../../worker/engine.ts'
import { defaultId, type Worker } from '../../worker/worker.ts'
import type { StartWorker } from '../worker-starter.ts'
import { type DeadEventsContext, deadEventDefinition, deadLetterEvent, replayWorker } from './dead-events.ts'
import type { StreamLog } from './stream-log.ts'
import { StreamLoop } from './stream-loop.ts'

export interface StreamConsumersContext extends DeadEventsContext {
  readonly engine: Engine
  readonly startWorker: StartWorker
}

export interface ConsumeRequest {
  readonly group: string
  readonly handler: ConsumeHandler
  readonly options: ConsumeOptions
}

interface Started {
  readonly runtime: ConsumerRuntime
  readonly consumer: Consumer
}

const LOOP_OPTIONS = new Set(['from', 'lease', 'maxBlocked', 'maxCrashes', 'poll', 'id', 'signal'])

export class StreamConsumers {
  readonly #context: StreamConsumersContext
  readonly #runtimes = new Set<ConsumerRuntime>()
  readonly #quarantine: Quarantine
  #isClosed = false

  constructor(context: StreamConsumersContext) {
    this.#context = context
    this.#quarantine = new Quarantine(context.engine.timers)
  }

  async consume(log: StreamLog, request: ConsumeRequest): Promise<Consumer> {
    return (await this.#start(log, request)).consumer
  }

  async #start(log: StreamLog, { group: name, handler, options }: ConsumeRequest): Promise<Started> {
    const group = parseName(name, 'group')
    if (typeof handler !== 'function') throw invalidArgument('handler', `expected a function; got ${show(handler)}`)
    const settings = parseConsume(options)
    const { engine, startWorker } = this.#context
    const id = settings.id ?? defaultId(engine.random)
    const contract = settings.skipsPoison ? deadEventDefinition(log.name, group, settings) : null
    const partitions = await log.open()
    if (this.#isClosed) throw closed()
    if ([...this.#runtimes].some((each) => each.id === id && each.group === `${log.name}/${group}`))
      throw invalidArgument('id', `another consumer of the group ${group} has the id ${id}; ids must be unique`)
    const runtime = new ConsumerRuntime(engine, {
      ...{ id, stream: log.name, group, partitions, settings, handler },
      quarantine: this.#quarantine,
      bury: async (event, failure) =>
        contract === null ? '' : deadLetterEvent(contract, { event, failure }, this.#context),
      onProgress: () => log.applyRetention(),
      onMembers: () => this.#membersChanged(runtime),
    })
    this.#runtimes.add(runtime)
    let replays: Worker | null = null
    const stop = async (deadlineMs: number): Promise<void> => {
      await Promise.all([runtime.stop(deadlineMs), replays?.stop({ deadline: deadlineMs })])
      this.#runtimes.delete(runtime)
    }
    try {
      if (contract !== null) {
        const own = replayWorker(contract, { id, stream: log.name, group, settings, handler })
        replays = (await startWorker(own, false)).worker
      }
      await runtime.start()
    } catch (error) {
      await stop(0)
      throw error
    }
    return { runtime, consumer: new Consumer(id, runtime, stop) }
  }

  /** Returns an iterator over a group's events. The iterator ends when its consumer stops for any reason. */
  loop(log: StreamLog, group: string, options: LoopOptions): StreamLoop {
    refuseUnknown(options, LOOP_OPTIONS, 'options')
    const { signal, ...consumeOptions } = options
    if (signal !== undefined && !(signal instanceof AbortSignal))
      throw invalidArgument('signal', `expected an AbortSignal; got ${show(signal)}`)
    return new StreamLoop(signal ?? null, async (handler, onStopped) => {
      const own = { ...consumeOptions, concurrency: 1, killGrace: 0 }
      const { runtime, consumer } = await this.#start(log, { group, handler, options: own })
      void runtime.ended.then(onStopped)
      return consumer
    })
  }

  /** Rebalances the group's other consumers in this client immediately, instead of at their next heartbeat. */
  #membersChanged(changed: ConsumerRuntime): void {
    for (const each of this.#runtimes) if (each !== changed && each.group === changed.group) void each.refresh()
  }

  async close(deadlineMs: number): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#runtimes].map((runtime) => runtime.stop(deadlineMs)))
  }
}
