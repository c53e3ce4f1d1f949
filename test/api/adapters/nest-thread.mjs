/** A Nest module whose handler runs in a thread. This file is also the thread's entry point. */
import { writeFileSync } from 'node:fs'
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

export const embed = defineJob('embed', { queue: 'models' })

class Model {
  run(path, ctx) {
    this.path = path
    return { resources: ctx.resources, device: process.env.DEVICE }
  }

  onModuleDestroy() {
    if (this.path !== undefined) writeFileSync(this.path, 'released')
  }
}
const thread = { module: new URL(import.meta.url), env: ({ gpu }) => ({ DEVICE: gpu }), setupTimeout: '1m' }
const modelDecorator = JobHandler(embed, { concurrency: 1, needs: { gpu: 1 }, thread })
modelDecorator(Model.prototype, 'run', Object.getOwnPropertyDescriptor(Model.prototype, 'run'))

export class ThreadFeature {}
Module({
  imports: [HoldfastModule.forRoot({ url: 'memory:', workers: [{ resources: { gpu: ['3'] } }] })],
  providers: [Inspector, Copier, Visits, Model],
})(ThreadFeature)

export const { setup, teardown, handler } = threadModule(ThreadFeature)
export default handler
