/**
 * Lists the features that take part in dispatching, each with the condition under which a worker needs it. Admission
 * and topics can become necessary while the worker runs. A feature stays attached until the worker stops.
 */
import { Admission } from '../actors/admission/admission.ts'
import type { CapacityLimits } from '../actors/admission/capacity.ts'
import { BatchDispatch } from '../actors/batches/batch-dispatch.ts'
import type { Batcher } from '../actors/batches/batcher.ts'
import { LentSlots } from '../actors/blobs/lent-slots.ts'
import type { AnyHandler, ClaimRule } from '../actors/dispatch/collaborators.ts'
import type { Dispatcher } from '../actors/dispatch/dispatcher.ts'
import { EventSlot } from '../actors/entities/event-slot/event-slot.ts'
import type { Postponements } from '../actors/entities/postponements.ts'
import type { Model } from '../actors/pool/model.ts'
import type { ModuleFailures } from '../actors/pool/module-failures.ts'
import type { TopicPartitions } from '../actors/topics/partition-assignment.ts'
import { WorkStealing } from '../actors/topics/work-stealing.ts'
import { totalNeedsOf } from '../definitions/resources.ts'
import { runsTasks } from '../entities/task.ts'

interface FeatureOptions {
  readonly size: CapacityLimits
  readonly lendsSlots: boolean
  /** Null for a worker without entities. */
  readonly postponements: Postponements | null
}

const needsResources = (handler: AnyHandler): boolean => Object.keys(totalNeedsOf(handler)).length > 0

export class DispatchFeatures {
  /** Null until a handler needs more than a slot. */
  admission: Admission | null = null
  private batcher: Batcher | null = null
  private stealing: WorkStealing | null = null
  private size: CapacityLimits

  constructor(
    private readonly dispatcher: Dispatcher,
    { size, lendsSlots, postponements }: FeatureOptions,
  ) {
    const { env } = dispatcher.options
    const handlers = env.handlers.values()
    this.size = size
    if (env.pool !== null) dispatcher.attach(skipFailedModules(env.pool.moduleFailures, handlers))
    if (lendsSlots) this.attachLentSlots()
    if (handlers.some(({ batch }) => batch !== undefined)) this.attachBatches()
    if (postponements !== null) dispatcher.attach(skipHandedOver(postponements))
    if (postponements !== null && handlers.some(runsTasks)) this.attachEventSlot(postponements)
    if (size.handlerLimits.size > 0 || handlers.some(needsResources)) this.attachAdmission()
  }

  /** True if a handler needs more than a slot. */
  get hasDemands(): boolean {
    return this.admission?.capacity.hasDemands === true
  }

  /** Only an import shows which modules are models. Must be called before the first claim. */
  setModels(models: ReadonlyMap<AnyHandler, Model>): void {
    if (models.size > 0) this.attachAdmission().setModels(models)
  }

  resize(size: CapacityLimits): void {
    this.size = size
    if (size.handlerLimits.size > 0) this.attachAdmission()
    this.admission?.resize(size, this.batcher?.runningBatches ?? [])
    this.dispatcher.resize(size.concurrency)
  }

  /** Any client can turn one of the worker's queues into a topic, at any time. */
  setPartitions(partitions: TopicPartitions): void {
    const { env, queues } = this.dispatcher.options
    this.stealing ??= this.dispatcher.attach(new WorkStealing(env.clock, queues.length, partitions))
    this.stealing.partitions = partitions
  }

  private attachLentSlots(): void {
    const { dispatcher } = this
    const { jobs, slots } = dispatcher
    jobs.addHooks({ slots: dispatcher.attach(new LentSlots(slots, jobs.withoutSlot, () => dispatcher.wake())) })
  }

  private attachBatches(): void {
    const { dispatcher } = this
    const countStartable = (slots: number): number => this.admission?.countStartableBatches(slots) ?? slots
    this.batcher = dispatcher.attach(new BatchDispatch(dispatcher, countStartable)).batcher
    dispatcher.jobs.addRoom(this.batcher)
  }

  private attachEventSlot(postponements: Postponements): void {
    const { dispatcher } = this
    dispatcher.extraClaims = dispatcher.attach(
      new EventSlot(dispatcher, postponements, (tasks, machines) => this.admission?.blockedBy(tasks, machines) ?? []),
    )
  }

  private attachAdmission(): Admission {
    const { dispatcher } = this
    this.admission ??= dispatcher.attach(new Admission(dispatcher, this.size, () => this.batcher?.readyJobs ?? []))
    dispatcher.jobs.limits = this.admission
    return this.admission
  }
}

/** Leaves jobs in the store while their handler's module fails to load. */
function skipFailedModules(failures: ModuleFailures, all: readonly AnyHandler[]): ClaimRule {
  return {
    claimable: (handlers) => handlers.filter((handler) => !failures.blocks(handler)),
    get skipsJobs(): boolean {
      return all.some((handler) => failures.blocks(handler))
    },
  }
}

/** Leaves the messages of an entity to a worker with a newer definition. */
function skipHandedOver(postponements: Postponements): ClaimRule {
  return {
    claimable: (handlers) => postponements.claimable(handlers),
    get skipsJobs(): boolean {
      return postponements.isHandingOver
    },
  }
}
