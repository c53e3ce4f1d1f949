/** A Nest module whose handler runs in a thread. This file is also the thread's entry point. */
import { isMainThread } from 'node:worker_threads'
import { Inject, Module } from '@nestjs/common'
import { defineJob, retry } from 'holdfast'
import { HoldfastModule, HoldfastWorkers, JobHandler, threadModule } from 'holdfast/nest'

export const inspect = defineJob('inspect', { retry: retry.none() })

class Inspector {
  constructor(workers) {
    this.workers = workers
  }

  run() {
    return { isMainThread, workers: this.workers.running.length }
  }
}
Inject(HoldfastWorkers)(Inspector, undefined, 0)
const decorator = JobHandler(inspect, { thread: { module: new URL(import.meta.url) } })
decorator(Inspector.prototype, 'run', Object.getOwnPropertyDescriptor(Inspector.prototype, 'run'))

export const inspectCopy = defineJob('inspect', { queue: 'copies' })

class Copier {
  run() {
    return 'copy'
  }
}
const copyDecorator = JobHandler(inspectCopy, { thread: { module: new URL(import.meta.url) } })
copyDecorator(Copier.prototype, 'run', Object.getOwnPropertyDescriptor(Copier.prototype, 'run'))

export class ThreadFeature {}
Module({ imports: [HoldfastModule.forRoot({ url: 'memory:' })], providers: [Inspector, Copier] })(ThreadFeature)

export const { setup, handler } = threadModule(ThreadFeature)
export default handler
