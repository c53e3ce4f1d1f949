/** A Nest module whose handler runs in a thread. This file is also the thread's entry point. */
import { isMainThread } from 'node:worker_threads'
import { Inject, Module } from '@nestjs/common'
import { defineEntity, defineJob, retry } from 'holdfast'
import { EntityHandler, HoldfastModule, HoldfastWorkers, JobHandler, threadModule } from 'holdfast/nest'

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

export const visits = defineEntity('visits', { initial: () => [] })

class Visits {
  add(name, ctx) {
    return ctx.state.push({ name, isMainThread })
  }
}
for (const type of ['add', 'append']) {
  const visitDecorator = EntityHandler(visits, type, { thread: { module: new URL(import.meta.url) } })
  visitDecorator(Visits.prototype, 'add', Object.getOwnPropertyDescriptor(Visits.prototype, 'add'))
}

export class ThreadFeature {}
Module({ imports: [HoldfastModule.forRoot({ url: 'memory:' })], providers: [Inspector, Copier, Visits] })(ThreadFeature)

export const { setup, handler } = threadModule(ThreadFeature)
export default handler
