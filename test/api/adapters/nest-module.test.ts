/** Tests `HoldfastModule` in real Nest applications on the memory store. Decorators are applied as functions. */
import { readFileSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import {
  Global,
  Inject,
  Injectable,
  Logger,
  type LoggerService,
  Module,
  type ModuleMetadata,
  Post,
  Scope,
  UseGuards,
  UseInterceptors,
  UsePipes,
} from '@nestjs/common'
import { ContextIdFactory, type ContextIdStrategy, NestFactory, REQUEST } from '@nestjs/core'
import {
  type BatchJob,
  defineEntity,
  defineJob,
  defineLimit,
  type EntityContext,
  type Holdfast,
  handle,
  type JobContext,
  retry,
  type WorkerInfo,
} from 'holdfast'
import {
  BatchHandler,
  EntityHandler,
  HOLDFAST,
  HoldfastHealthIndicator,
  HoldfastModule,
  type HoldfastModuleOptions,
  HoldfastWorkers,
  InjectHoldfast,
  JobHandler,
} from 'holdfast/nest'
import { rehearse } from 'holdfast/testing'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createMachine, fromPromise } from 'xstate'
import { temporaryFolder } from '../../support/cli.ts'
import { codeOf, eventually, gate, rejection, within } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'

const folder = temporaryFolder()
const double = defineJob<number, number>('double', { retry: retry.none() })
const mail = defineJob<number, number>('mail', { queue: 'mail' })

function decorate(type: { prototype: object }, key: string, decorator: (...args: never[]) => void): void {
  Reflect.apply(decorator, null, [type.prototype, key, Object.getOwnPropertyDescriptor(type.prototype, key)])
}

function createModule(metadata: ModuleMetadata) {
  class Feature {}
  Module(metadata)(Feature)
  return Feature
}

const forRoot = (options: Partial<HoldfastModuleOptions> = {}) => HoldfastModule.forRoot({ url: 'memory:', ...options })

async function start(metadata: ModuleMetadata, logger: LoggerService | false = false) {
  const app = await NestFactory.createApplicationContext(createModule(metadata), { logger, abortOnError: false })
  onTestFinished(() => app.close())
  return { app, hf: app.get<Holdfast>(HOLDFAST), workers: app.get(HoldfastWorkers) }
}

const run = async (hf: Holdfast, input: number, job = double) => (await hf.enqueue(job, input)).result()

class Doubler {
  factor = 2
  run(input: number): number {
    return input * this.factor
  }
}
decorate(Doubler, 'run', JobHandler(double))

describe('registration', () => {
  class Config {
    createHoldfastOptions = async () => ({ url: 'memory:', namespace: 'shop' })
  }
  const imports = [createModule({ providers: [Config], exports: [Config] })]

  it.each([
    ['useFactory', { imports, inject: [Config], useFactory: (config: Config) => config.createHoldfastOptions() }],
    ['useClass', { useClass: Config }],
    ['useExisting', { imports, useExisting: Config }],
  ])('takes the options from %s', async (_name, options) => {
    const { hf } = await start({ imports: [HoldfastModule.forRootAsync(options)], providers: [Doubler] })
    expect([hf.namespace, await run(hf, 2)]).toEqual(['shop', 4])
  })

  it("enqueues with the priority of a job's definition", async () => {
    const { hf } = await start({ imports: [forRoot()] })
    const { id } = await hf.enqueue(defineJob('urgent', { priority: 7 }), null)
    expect(await hf.get(id)).toMatchObject({ priority: 7 })
  })

  it('injects the client into constructors and properties of other modules', async () => {
    class Producer {
      readonly given: unknown[]
      property: unknown
      constructor(...given: unknown[]) {
        this.given = given
      }
    }
    InjectHoldfast()(Producer, undefined, 1)
    Inject('name')(Producer, undefined, 0)
    InjectHoldfast()(Producer.prototype, 'property')
    const feature = createModule({ providers: [Producer, { provide: 'name', useValue: 'shop' }] })
    const { app, hf } = await start({ imports: [forRoot(), feature] })
    expect(app.get(Producer)).toEqual({ given: ['shop', hf], property: hf })
  })

  it.each([
    [{ url: undefined }, 'url: '],
    [{ workers: 'false' }, 'workers: '],
    [{ workers: [{ queues: [] }] }, 'workers[0].queues: '],
    [{ workers: [{ handlers: [] }] }, 'workers[0].handlers: '],
    [{ workers: [{}, { concurrency: 0 }] }, 'concurrency: '],
    [{ handlers: [() => {}] }, 'handlers: '],
    [{ shutdownDeadline: 'soon' }, 'shutdownDeadline: '],
    [{ connection: {} }, 'options.connection: '],
    [{ concurrency: 5 }, '{ workers: [{ concurrency: 10 }] }'],
    [{ worker: [] }, 'did you mean workers? valid options: '],
  ])('rejects the options %j', async (options, field) => {
    const error = await rejection(start({ imports: [forRoot(options as never)], providers: [Doubler] }))
    expect([error.code, error.message]).toEqual([expect.stringMatching(/^INVALID_/), expect.stringContaining(field)])
  })

  it('rejects a second registration', async () => {
    const error = await rejection(start({ imports: [forRoot(), createModule({ imports: [forRoot()] })] }))
    expect(error.message).toContain('imported twice')
  })

  it('rejects invalid arguments of the decorators and of forRootAsync', async () => {
    const mistakes = [
      () => HoldfastModule.forRootAsync({}),
      () => HoldfastModule.forRootAsync({ useClass: Config, useExisting: Config }),
      () => JobHandler('double' as never),
      () => JobHandler(double, { retries: 2 } as never),
      () => JobHandler(double, { thread: './file.js' as never }),
      () => BatchHandler(double, { size: 0 }),
      () => Reflect.apply(JobHandler(double), null, [Doubler]),
      () => decorate(Doubler, 'factor', JobHandler(double)),
    ]
    for (const mistake of mistakes) expect(await codeOf(mistake), String(mistake)).toBe('INVALID_ARGUMENT')
    expect(() => JobHandler('double' as never)).toThrow('@JobHandler(job): ')
  })
})

describe('handlers', () => {
  class Tripler extends Doubler {
    override factor = 3
  }

  it.each([
    ['a subclass', [Tripler]],
    ['a value', [{ provide: 'jobs', useValue: new Tripler() }]],
    ['a factory', [{ provide: 'jobs', useFactory: () => new Tripler() }]],
    ['a provider with an alias', [{ provide: 'jobs', useExisting: Tripler }, Tripler]],
  ])('finds the method of %s', async (_name, providers) => {
    const { hf } = await start({ imports: [forRoot(), createModule({ providers })] })
    expect(await run(hf, 2)).toBe(6)
  })

  it('names both methods that handle one job type, even in a producer', async () => {
    const error = await rejection(start({ imports: [forRoot({ workers: false })], providers: [Doubler, Tripler] }))
    expect(error.code).toBe('DUPLICATE_HANDLER')
    expect(error.message).toContain('Doubler.run in Feature and Tripler.run in Feature')
  })

  it('creates request-scoped providers for each job, with the job context as REQUEST', async () => {
    class Scoped {
      readonly ctx: JobContext
      constructor(ctx: JobContext) {
        this.ctx = ctx
      }
      run(): string {
        return this.ctx.jobId
      }
    }
    const identify = defineJob<null, string>('identify')
    Inject(REQUEST)(Scoped, undefined, 0)
    decorate(Scoped, 'run', JobHandler(identify))
    class Transient extends Doubler {}
    Injectable({ scope: Scope.TRANSIENT })(Transient)
    const { hf } = await start({ imports: [forRoot(), createModule({ providers: [Scoped, Transient] })] })
    const jobs = await hf.enqueueMany([1, 2, 3].map(() => ({ job: identify, input: null })))
    expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(jobs.map(({ id }) => id))
    expect(await run(hf, 2)).toBe(4)
  })

  it('passes batches to a batch handler', async () => {
    class Batches {
      run(jobs: BatchJob<number, number>[]): void {
        for (const job of jobs) job.complete(jobs.length)
      }
    }
    decorate(Batches, 'run', BatchHandler(double, { size: 3, maxWait: '1h' }))
    const { hf } = await start({ imports: [forRoot()], providers: [Batches] })
    expect(await Promise.all([run(hf, 1), run(hf, 2), run(hf, 3)])).toEqual([3, 3, 3])
  })

  it('runs a method in a thread with injected providers, and starts no worker there', async () => {
    const { inspect, inspectCopy, visits, ThreadFeature } = await import(
      new URL('./nest-thread.mjs', import.meta.url).href
    )
    const { app, hf, workers } = await start({ imports: [ThreadFeature] })
    const job = await hf.enqueue(inspect, null)
    expect(await job.result()).toEqual({ isMainThread: false, workers: 0 })
    expect(workers.running).toHaveLength(1)
    // The same job type has another method in another queue.
    expect(await (await hf.enqueue(inspectCopy, null)).result()).toBe('copy')
    expect((await rehearse(workers.handler(inspectCopy), null)).output).toBe('copy')
    expect(await (await hf.entity(visits, 'k').send('add', 'ada')).result()).toBe(1)
    expect(await hf.entity(visits, 'k').state()).toEqual([{ name: 'ada', isMainThread: false }])
    const path = join(folder, 'model')
    const embedded = await hf.enqueue('embed', path, { queue: 'models' })
    expect(await embedded.result()).toEqual({ resources: { gpu: ['3'] }, device: '3' })
    await app.close()
    expect(readFileSync(path, 'utf8')).toBe('released')
  })

  it('gives the remaining queues to the worker that lists none', async () => {
    const options = {
      workers: [{ concurrency: 2 }, { queues: ['mail'], concurrency: 9 }],
      handlers: [handle(mail, (input) => -input)],
    }
    const { hf, workers } = await start({ imports: [forRoot(options)], providers: [Doubler] })
    expect(workers.running.map(({ queues, concurrency }) => [queues, concurrency])).toEqual([
      [['default'], 2],
      [['mail'], 9],
    ])
    expect([await run(hf, 2), await run(hf, 2, mail)]).toEqual([4, -2])
  })

  it('starts no worker in a producer, where a test can run the handlers', async () => {
    const { hf, workers } = await start({ imports: [forRoot({ workers: false })], providers: [Doubler] })
    const job = await hf.enqueue(double, 2)
    expect(workers.running).toEqual([])
    expect([await workers.runUntilEmpty(), await job.result()]).toEqual([1, 4])
    expect((await rehearse(workers.handler(double), 5)).output).toBe(10)
    expect(await codeOf(() => workers.handler(mail))).toBe('INVALID_ARGUMENT')
  })
})

describe('resources', () => {
  const [render, index] = [defineJob('render', { queue: 'media' }), defineJob('index', { queue: 'media' })]
  const model = defineEntity('model', { initial: () => 0, queue: 'media' })
  const limits = { concurrency: 2, needs: { cpu: 2 } }
  class Media {
    run(_: unknown, ctx: JobContext) {
      return ctx.resources
    }
  }
  decorate(Media, 'run', JobHandler(render, limits))
  decorate(Media, 'run', BatchHandler(index, { size: 5, ...limits }))
  decorate(Media, 'run', EntityHandler(model, 'run', limits))

  it('limits the handlers of the worker that has the resources, which can be resized', async () => {
    const options = { workers: [{ queues: ['media'], resources: { cpu: 4 } }, {}] }
    const { hf, workers } = await start({ imports: [forRoot(options)], providers: [Media, Doubler] })
    expect([await (await hf.enqueue(render, null)).result(), await run(hf, 2)]).toEqual([{ cpu: 2 }, 4])
    await workers.running[0]?.resize({ resources: { cpu: 8 } })
    const isResized = ({ resources }: WorkerInfo): boolean => resources?.[0]?.capacity === 8
    const seen = await eventually(async () => (await hf.workers()).find(isResized), 'the heartbeat')
    expect(seen.limitedHandlers).toMatchObject(['render', 'index', 'model'].map((type) => ({ type, ...limits })))
  })

  it('fails to start if the worker of the queue lacks a resource', async () => {
    const error = await rejection(start({ imports: [forRoot()], providers: [Media, Doubler] }))
    expect(error.message).toContain('resources.cpu: ')
  })

  it('runs the handlers in a test without resources', async () => {
    const { hf, workers } = await start({ imports: [forRoot({ workers: false })], providers: [Media] })
    const job = await hf.enqueue(render, null)
    expect([await workers.runUntilEmpty(), await job.result()]).toEqual([1, { cpu: 2 }])
  })

  it('rejects invalid and misplaced limits, and methods of an entity with different limits', async () => {
    expect(() => JobHandler(render, { concurrency: 0 })).toThrow("@JobHandler('render').concurrency: ")
    expect(() => JobHandler(render, { thread: { module: '/a.js', ...limits } })).toThrow('next to thread')
    class Other {
      run() {}
    }
    decorate(Other, 'run', EntityHandler(model, 'other', { concurrency: 2 }))
    const error = await rejection(start({ imports: [forRoot({ workers: false })], providers: [Media, Other] }))
    expect(error.message).toMatch(/^needs: .* handle one entity/)
  })
})

describe('durable providers', () => {
  const identify = defineJob<null, unknown>('identify', { retry: retry.none() })
  let connections = 0
  class Connection {
    readonly number = ++connections
    readonly tenant: unknown
    constructor(request: { readonly tenant?: string }) {
      this.tenant = request.tenant
    }
  }
  Inject(REQUEST)(Connection, undefined, 0)
  Injectable({ scope: Scope.REQUEST, durable: true })(Connection)

  function createHandler(scope: Scope) {
    class Jobs {
      readonly connection: Connection
      constructor(connection: Connection) {
        this.connection = connection
      }
      run(): object {
        return { ...this.connection }
      }
    }
    Inject(Connection)(Jobs, undefined, 0)
    Injectable({ scope })(Jobs)
    decorate(Jobs, 'run', JobHandler(identify))
    return Jobs
  }

  function useStrategy(tenantOf: (request: JobContext & { headers: { tenant: string } }) => unknown): void {
    const subTrees = new Map<unknown, ReturnType<typeof ContextIdFactory.create>>()
    const attach: ContextIdStrategy<never>['attach'] = (contextId, request) => {
      const tenant = tenantOf(request)
      const subTree = subTrees.get(tenant) ?? ContextIdFactory.create()
      subTrees.set(tenant, subTree)
      return { resolve: ({ isTreeDurable }) => (isTreeDurable ? subTree : contextId), payload: { tenant } }
    }
    ContextIdFactory.apply({ attach })
    onTestFinished(() => ContextIdFactory.apply(undefined as never))
  }

  const SCOPES = [
    ['durable', Scope.DEFAULT],
    ['request-scoped', Scope.REQUEST],
  ] as const

  it.each(SCOPES)('gives a %s handler the instance of its tenant', async (_name, scope) => {
    useStrategy(({ metadata }) => metadata?.tenant)
    connections = 0
    const { hf } = await start({ imports: [forRoot()], providers: [Connection, createHandler(scope)] })
    const outputs: unknown[] = []
    for (const tenant of ['a', 'b', 'a'])
      outputs.push(await (await hf.enqueue(identify, null, { metadata: { tenant } })).result())
    expect(outputs).toEqual([
      { tenant: 'a', number: 1 },
      { tenant: 'b', number: 2 },
      { tenant: 'a', number: 1 },
    ])
  })

  it.each(SCOPES)('fails only a %s handler that needs a strategy for HTTP requests', async (_name, scope) => {
    useStrategy(({ headers }) => headers.tenant)
    class Scoped extends Doubler {}
    Injectable({ scope: Scope.REQUEST })(Scoped)
    const { hf } = await start({ imports: [forRoot()], providers: [Connection, createHandler(scope), Scoped] })
    expect(await run(hf, 2)).toBe(4)
    const job = await hf.enqueue(identify, null)
    expect((await rejection(job.result())).message).toContain('Read the tenant from request.metadata')
  })
})

it('frees the slot of a request-scoped handler that starts with a take', async () => {
  const limit = defineLimit('api', [{ limit: 1, per: '1h' }])
  class Jobs {
    async run(_: number, ctx: JobContext): Promise<number> {
      await ctx.take(limit)
      return 1
    }
  }
  Injectable({ scope: Scope.REQUEST })(Jobs)
  decorate(Jobs, 'run', JobHandler(double))
  const { hf } = await start({ imports: [forRoot()], providers: [Jobs] })
  await hf.pauseLimit(limit, { for: '4m' })
  const { id } = await hf.enqueue(double, 1)
  await expectEventually(() => hf.get(id)).toMatchObject({ state: 'scheduled' })
})

describe('lifecycle', () => {
  it('ends viewers before the HTTP server closes, and lets them reconnect', async () => {
    const reconnects: string[] = []
    const reconnect = (hf: Holdfast) => ({
      onApplicationShutdown: async () =>
        reconnects.push(await (await hf.watchResponse(id, { headers: new Headers() })).text()),
    })
    const providers = [{ provide: 'viewer', inject: [HOLDFAST], useFactory: reconnect }]
    const app = await NestFactory.create(createModule({ imports: [forRoot({ workers: false })], providers }), {
      logger: false,
    })
    const hf = app.get<Holdfast>(HOLDFAST)
    const { id } = await hf.enqueue(double, 1)
    // The application sends the stream itself, so no adapter can end it.
    app.use(async (_: unknown, outgoing: ServerResponse) => {
      const { body, headers } = await hf.watchResponse(id, { headers: new Headers() })
      Readable.fromWeb(body as never).pipe(outgoing.writeHead(200, Object.fromEntries(headers)))
    })
    await app.listen(0, '127.0.0.1')
    onTestFinished(() => app.getHttpServer().closeAllConnections())
    const response = await fetch(await app.getUrl())
    const progress = codeOf(async () => {
      for await (const _ of hf.progress(id));
    })
    await within(app.close(), 'the shutdown')
    expect([await response.text(), await progress, reconnects]).toEqual([':\n\n', 'CLOSED', [':\n\n']])
  })

  /** Starts an application with one running job, and with hooks in the root, a nested and a global module. */
  async function startWithJob(options: Partial<HoldfastModuleOptions>) {
    const events: string[] = []
    const [started, finish] = [gate(), gate()]
    const probe = {
      provide: 'probe',
      inject: [HOLDFAST, HoldfastWorkers],
      useFactory: (hf: Holdfast, workers: HoldfastWorkers) => ({
        onApplicationBootstrap: () => events.push(`bootstrap with ${workers.running.length} workers`),
        onModuleDestroy: () => events.push('destroy'),
        onApplicationShutdown: () => hf.enqueue(mail, 1).then(() => events.push('enqueue')),
      }),
    }
    const handler = handle(double, async (input, { signal }) => {
      signal.addEventListener('abort', () => finish.open())
      started.open()
      await finish.passed
      events.push(signal.aborted ? 'aborted' : 'finished')
      return input
    })
    const globalModule = createModule({ providers: [probe] })
    Global()(globalModule)
    const nested = createModule({ imports: [createModule({ providers: [probe] })] })
    const imports = [globalModule, forRoot({ ...options, handlers: [handler] }), nested]
    const app = await NestFactory.createApplicationContext(createModule({ imports, providers: [probe] }), {
      logger: false,
    })
    const hf = app.get<Holdfast>(HOLDFAST)
    await hf.enqueue(double, 1)
    await started.passed
    return { app, hf, events, finish }
  }
  const expected = (outcome: string) =>
    ['bootstrap with 0 workers', outcome, 'destroy', 'enqueue'].flatMap((event) =>
      Array(event === outcome ? 1 : 3).fill(event),
    )

  it('starts workers last, drains them before any provider is destroyed, and closes the client last', async () => {
    const { app, hf, events, finish } = await startWithJob({})
    const [worker] = app.get(HoldfastWorkers).running
    const closed = app.close()
    await eventually(
      async (see) => see(await codeOf(async () => worker?.addSlot()).catch(() => null)) === 'CLOSED',
      'the drain',
    )
    finish.open()
    await closed
    expect(events).toEqual(expected('finished'))
    expect(await codeOf(hf.enqueue(double, 1))).toBe('CLOSED')
  })

  it('aborts running handlers at the shutdown deadline', async () => {
    const { app, events } = await startWithJob({ shutdownDeadline: 0 })
    await app.close()
    expect(events).toEqual(expected('aborted'))
  })

  it('closes the client if a worker cannot start', async () => {
    const clients: Holdfast[] = []
    const spy = { provide: 'spy', inject: [HOLDFAST], useFactory: (hf: Holdfast) => clients.push(hf) }
    await rejection(start({ imports: [forRoot({ workers: [{ concurrency: 0 }] })], providers: [Doubler, spy] }))
    expect(await codeOf(async () => clients[0]?.enqueue(double, 1))).toBe('CLOSED')
  })
})

it('reports health in the format of Terminus', async () => {
  const { app, hf } = await start({ imports: [forRoot()], providers: [Doubler] })
  const indicator = app.get(HoldfastHealthIndicator)
  // A worker is healthy only after its first claim.
  await run(hf, 1)
  expect(await indicator.assertHealthy('jobs')).toEqual({ jobs: { status: 'up', workers: 1, problems: [] } })
  await hf.close()
  const down = { jobs: { status: 'down', problems: [expect.any(String)] } }
  expect(await indicator.isHealthy('jobs')).toMatchObject(down)
  expect(await rejection(indicator.assertHealthy('jobs'))).toMatchObject({ isHealthCheckError: true, causes: down })
})

it("writes warnings to Nest's logger, each on one line", async () => {
  const warnings: unknown[][] = []
  onTestFinished(() => Logger.overrideLogger(false))
  const handler = handle(double, (input, ctx) => {
    ctx.log.warn({ input }, 'two\nlines')
    return input
  })
  const logger = { log: () => {}, error: () => {}, warn: (...args: unknown[]) => warnings.push(args) }
  const { hf } = await start({ imports: [forRoot({ handlers: [handler] })] }, logger)
  await run(hf, 7)
  expect(warnings).toContainEqual([expect.stringMatching(/^two\\nlines \{.*"input":7/), 'Holdfast'])
})

it.each([
  ['@UseGuards()', UseGuards({ canActivate: () => false })],
  ['@UsePipes()', UsePipes({ transform: (value: unknown) => value })],
])('rejects %s on the method of a job', async (name, decorator) => {
  class Checked {
    run(): void {}
  }
  decorate(Checked, 'run', JobHandler(mail))
  decorate(Checked, 'run', decorator)
  await expect(start({ imports: [forRoot()], providers: [Checked] })).rejects.toMatchObject({
    code: 'INVALID_ARGUMENT',
    message: expect.stringContaining(`Checked.run in Feature: ${name} has no effect`),
  })
})

it('only warns of an interceptor, and of the guard of a method that is also a route', async () => {
  class Guarded {
    run(input: number): number {
      return input
    }
  }
  decorate(Guarded, 'run', JobHandler(mail))
  decorate(Guarded, 'run', Post())
  decorate(Guarded, 'run', UseGuards({ canActivate: () => false }))
  UseInterceptors({ intercept: (_, next) => next.handle() })(Guarded)
  const warnings: string[] = []
  onTestFinished(() => Logger.overrideLogger(false))
  const logger = { log: () => {}, error: () => {}, warn: (message: string) => warnings.push(message) }
  await start({ imports: [forRoot()], providers: [Guarded, Doubler] }, logger)
  expect(warnings.filter((message) => message.includes('no effect'))).toEqual([
    expect.stringMatching(/^@UseGuards\(\) .* Guarded\.run in Feature/),
    expect.stringMatching(/^@UseInterceptors\(\) .* Guarded\.run in Feature/),
  ])
})

describe('entities', () => {
  const counter = defineEntity<number, { add: number; scale: number }>('counter', { initial: () => 1 })

  function provider(type: 'add' | 'scale', options = {}) {
    class Counter {
      run(value: number, ctx: EntityContext<number>): number {
        ctx.state = type === 'add' ? ctx.state + value : ctx.state * value
        return ctx.state
      }
    }
    decorate(Counter, 'run', EntityHandler(counter, type, options))
    return Counter
  }

  it('joins the methods of several providers into one handler, and ends watches before the last hooks', async () => {
    const scoped = provider('scale')
    Injectable({ scope: Scope.REQUEST })(scoped)
    const viewer = { provide: 'viewer', useValue: { onApplicationShutdown: () => watching } }
    const { app, hf, workers } = await start({ imports: [forRoot()], providers: [provider('add'), scoped, viewer] })
    const ref = hf.entity(counter, 'k')
    const watching: Promise<unknown> = codeOf(async () => {
      for await (const _ of ref.watch());
    })
    await ref.send('add', 2)
    expect(await (await ref.send('scale', 5)).result()).toBe(15)
    expect((await rehearse(workers.handler(counter), { key: 'k', type: 'add', message: 3 })).state).toBe(4)
    await within(app.close(), 'the shutdown')
    expect(await watching).toBe('CLOSED')
  })

  it.each([
    ['DUPLICATE_HANDLER', provider('add')],
    ['INVALID_ARGUMENT', provider('scale', { thread: { module: '/app/thread.js' } })],
  ])('rejects conflicting methods with %s', async (code, other) => {
    expect(await codeOf(start({ imports: [forRoot()], providers: [provider('add'), other] }))).toBe(code)
  })
})

it('runs a machine whose actor uses an injected provider', async () => {
  const onDone = { target: 'right', guard: ({ event }: { event: { output: unknown } }) => event.output === 42 }
  const states = { asking: { invoke: { src: 'ask', onDone } }, right: {} }
  const quiz = defineMachine('quiz', createMachine({ initial: 'asking', states }))
  const root = HoldfastModule.forRootAsync({
    imports: [createModule({ providers: [Doubler], exports: [Doubler] })],
    inject: [Doubler],
    useFactory: (doubler: Doubler) => ({
      url: 'memory:',
      handlers: [handleMachine(quiz, { actors: { ask: fromPromise(async () => doubler.run(21)) } })],
    }),
  })
  const actor = durableActor((await start({ imports: [root] })).hf, quiz, 'k')
  await actor.start()
  expect((await actor.waitFor(({ value }) => value !== 'asking')).value).toBe('right')
})
