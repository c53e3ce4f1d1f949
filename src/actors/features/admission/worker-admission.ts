/**
 * Attaches admission and its model loader to a worker, as soon as a handler needs more than a slot. That can happen
 * after the start: only an import shows which modules are models, and a resize can give a handler its first limit.
 */
import { totalNeedsOf } from '../../../definitions/resources.ts'
import type { JobActor } from '../../attempt/job-actor.ts'
import type { AnyHandler } from '../../dispatch/collaborators.ts'
import type { LostSlot } from '../../pool/lost-slots.ts'
import type { Model } from '../../pool/model.ts'
import type { ServiceHost, WorkerService } from '../../worker-service.ts'
import { Admission } from './admission.ts'
import type { CapacityLimits } from './capacity.ts'

/** The jobs of a batch share their resources. */
interface Batches {
  readonly readyJobs: readonly JobActor[]
  readonly runningBatches: readonly (readonly JobActor[])[]
}

const needsResources = (handler: AnyHandler): boolean => Object.keys(totalNeedsOf(handler)).length > 0

export class AdmissionService implements WorkerService {
  /** Null until it is needed. It then stays until the worker stops. */
  admission: Admission | null = null

  constructor(
    private readonly host: ServiceHost,
    private readonly size: () => CapacityLimits,
    private readonly batches: Batches | null,
  ) {
    if (size().handlerLimits.size > 0 || host.env.handlers.values().some(needsResources)) this.attach()
  }

  get hasDemands(): boolean {
    return this.admission?.capacity.hasDemands === true
  }

  get isOverbooked(): boolean {
    return this.admission?.capacity.isOverbooked === true
  }

  get isOutOfResources(): boolean {
    return this.admission?.isExhausted === true
  }

  get problems(): readonly string[] {
    return this.admission?.problems ?? []
  }

  onPoolStarted(models: ReadonlyMap<AnyHandler, Model>): void {
    if (models.size > 0) this.attach().setModels(models)
  }

  onResize(): void {
    const size = this.size()
    if (size.handlerLimits.size > 0) this.attach()
    this.admission?.resize(size, this.batches?.runningBatches ?? [])
  }

  onSlotChanged(slot: LostSlot, change: 'lost' | 'recovered'): void {
    if (change === 'lost') this.admission?.keepFor(slot)
    else this.admission?.release(slot)
  }

  private attach(): Admission {
    const { dispatcher } = this.host
    this.admission ??= dispatcher.attach(new Admission(dispatcher, this.size(), () => this.batches?.readyJobs ?? []))
    dispatcher.jobs.limits = this.admission
    return this.admission
  }
}
