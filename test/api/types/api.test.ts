/** The public types: what the compiler infers, and what it must reject. */
import {
  connect,
  defineJob,
  type EnqueueRequest,
  handle,
  handleBatch,
  type Inspect,
  inThread,
  type JobContext,
  type JobEvent,
  type JobState,
  jobMachine,
  type LogLine,
  type WaitKind,
  type Worker,
  type WorkerOptions,
} from 'holdfast'
import { expectTypeOf, test } from 'vitest'
import { type AnyStateMachine, createActor, type InspectionEvent } from 'xstate'
import { z } from 'zod'

const email = defineJob('email', {
  input: z.object({ to: z.string(), at: z.coerce.date() }),
  output: z.string().transform(Number),
})
const outputOnly = defineJob('output-only', { output: z.object({ ok: z.boolean() }) })
const plain = defineJob<{ readonly name: string }, number>('plain')

test('infers the handler input, the handler return type and the result type from the schemas', async () => {
  const hf = await connect('memory:')
  handle(email, (input) => {
    expectTypeOf(input.at).toEqualTypeOf<Date>()
    return '42'
  })
  const job = await hf.enqueue(email, { to: 'ada@example.org', at: '2030-01-01' })
  expectTypeOf(job.result).returns.resolves.toEqualTypeOf<number>()
  const other = await hf.enqueue(outputOnly, null)
  expectTypeOf(other.result).returns.resolves.toEqualTypeOf<{ ok: boolean }>()
  await hf.close()
})

test('types the key functions of unique and debounce, and the input of update', async () => {
  const input = z.object({ id: z.number() })
  const sync = defineJob('sync', { input, unique: (account) => account.id })
  defineJob('digest', { input, unique: { key: ({ id }) => id, for: '1h' } })
  defineJob<{ name: string }>('index', { debounce: { key: ({ name }) => name, wait: '1s' } })
  // @ts-expect-error the input has no such field
  defineJob('sync', { input, unique: (account) => account.name })
  // @ts-expect-error a key is a string or an integer
  defineJob<{ at: Date }>('index', { debounce: { key: ({ at }) => at, wait: '1s' } })
  const hf = await connect('memory:')
  const { id } = await hf.enqueue(sync, { id: 1 })
  await hf.update(id, { job: sync, input: { id: 1 } })
  await hf.findByKey(sync, 1)
  const never = async (): Promise<void> => {
    // @ts-expect-error the input does not match the job definition
    await hf.update(id, { job: sync, input: { id: 'two' } })
    // @ts-expect-error debounce needs a wait
    await hf.enqueue(plain, { name: 'a' }, { debounce: { key: 1 } })
  }
  expectTypeOf(never).toBeFunction()
  await hf.close()
})

test('infers the event types of a stream from a type parameter or from schemas', async () => {
  const hf = await connect('memory:')
  const named = hf.stream<{ created: { id: number }; paid: Date }>('named')
  const checked = hf.stream('checked', { events: { created: z.object({ id: z.number() }) } })
  const never = async (): Promise<void> => {
    const [event] = await named.read()
    if (event?.type === 'paid') expectTypeOf(event.value).toEqualTypeOf<Date>()
    const [other] = await checked.readNext('group')
    expectTypeOf(other?.value).toEqualTypeOf<{ id: number } | undefined>()
    // @ts-expect-error no such event
    await named.publish('gone', 1)
    // @ts-expect-error the id is a number
    await checked.publish('created', { id: 'x' })
    await hf.stream('any').publish('anything', 1)
  }
  expectTypeOf(never).toBeFunction()
  await hf.close()
})

test('rejects a wrong input, option or return type at compile time', async () => {
  const hf = await connect('memory:')
  const never = async (): Promise<void> => {
    // @ts-expect-error the input is a name
    await hf.enqueue(plain, { name: 1 })
    await hf.enqueue(plain, {
      // @ts-expect-error what is wrong is shown at its key
      nme: 'x',
    })
    // @ts-expect-error the schema takes a string
    await hf.enqueue(email, { to: 3, at: 0 })
    // @ts-expect-error no such option
    await hf.enqueue(plain, { name: 'x' }, { priorty: 1 })
    // @ts-expect-error the handler returns a number
    handle(plain, () => 'text')
    // @ts-expect-error the output schema takes an object
    handle(outputOnly, () => 'text')
  }
  expectTypeOf(never).toBeFunction()
  await hf.close()
})

test('checks each entry of enqueueMany against its own job definition', async () => {
  const hf = await connect('memory:')
  await hf.enqueueMany([
    { job: plain, input: { name: 'x' } },
    { job: email, input: { to: 'ada@example.org', at: 0 }, options: { priority: 1 } },
    { job: 'by-name', input: 3 },
  ])
  await hf.enqueueMany(['a', 'b'].map((name) => ({ job: plain, input: { name } })))
  const requests: readonly EnqueueRequest[] = [{ job: plain, input: { name: 'y' } }]
  await hf.enqueueMany(requests)
  const never = async (): Promise<void> => {
    // @ts-expect-error the input is a name
    await hf.enqueueMany([{ job: plain, input: { name: 1 } }])
    // @ts-expect-error the second one lacks its input
    await hf.enqueueMany([{ job: plain, input: { name: 'x' } }, { job: email }])
    await hf.enqueueMany([
      { job: 'any', input: 1 },
      // @ts-expect-error the input of another contract
      { job: email, input: { name: 'x' } },
    ])
    // @ts-expect-error no such option
    await hf.enqueueMany([{ job: plain, input: { name: 'x' }, options: { priorty: 1 } }])
    // @ts-expect-error made elsewhere, it fits as little
    await hf.enqueueMany([1, 2].map((name) => ({ job: plain, input: { name } })))
  }
  expectTypeOf(never).toBeFunction()
  await hf.close()
})

test('requires a worker to provide the context that its handlers declare', async () => {
  interface Mailing {
    readonly mailer: { send(to: string): number }
  }
  interface Storing {
    readonly rows: number[]
    readonly hint?: string
  }
  const mailing = handle(plain, (input, ctx: JobContext<Mailing>) => ctx.context.mailer.send(input.name))
  const storing = handle(plain, (_input, ctx: JobContext<Storing>) => ctx.context.rows.length)
  const careless = handle(plain, () => 1)
  const easy = handle(plain, (_input, ctx: JobContext<{ readonly hint?: string }>) => ctx.context.hint?.length ?? 0)
  const threaded = inThread(plain, new URL('file:///handler.mjs'))
  expectTypeOf(inThread).parameter(1).toEqualTypeOf<URL | string>()
  expectTypeOf(mailing.kind).toEqualTypeOf<'inline'>()
  const hf = await connect('memory:')
  const mailer = { send: (to: string): number => to.length }
  const rows = [1]
  const never = async (): Promise<void> => {
    await hf.worker({ handlers: [careless] })
    await hf.worker({ handlers: [easy, careless, threaded] })
    await hf.worker({ handlers: [threaded], context: { mailer } })
    await hf.worker({ handlers: [mailing, careless, threaded], context: { mailer } })
    await hf.worker<Mailing & Storing>({ handlers: [mailing, storing, careless], context: { mailer, rows } })
    // @ts-expect-error one of them needs a mailer
    await hf.worker({ handlers: [mailing, careless, threaded] })
    // @ts-expect-error the same
    await hf.runUntilEmpty({ handlers: [mailing] })
    // @ts-expect-error this one needs rows too
    await hf.worker({ handlers: [mailing, storing], context: { mailer } })
    // @ts-expect-error this is no mailer
    await hf.worker({ handlers: [mailing], context: { mailer: 1 } })
  }
  expectTypeOf(never).toBeFunction()
  await hf.close()
})

test('accepts worker options from a variable, including a generic context type', async () => {
  interface Mailing {
    readonly mailer: string
  }
  const hf = await connect('memory:')
  const handlers = [handle(plain, (_input, ctx: JobContext<Mailing>) => ctx.context.mailer.length)]
  const options: WorkerOptions<Mailing> = { handlers, context: { mailer: 'x' } }
  const never = async (): Promise<void> => {
    await hf.worker(options)
    await hf.runUntilEmpty(options)
    // @ts-expect-error no such option
    await hf.worker({ handlers, context: { mailer: 'x' }, concurency: 1 })
  }
  const start = <Context>(given: WorkerOptions<Context>) => hf.worker(given)
  expectTypeOf(never).toBeFunction()
  expectTypeOf(start).returns.resolves.toEqualTypeOf<Worker>()
  await hf.close()
})

test('the job machine and its events are compatible with XState and its inspectors', () => {
  const actor = createActor(jobMachine)
  expectTypeOf(actor.getSnapshot().value).toEqualTypeOf<JobState | 'new'>()
  expectTypeOf(actor.send).parameter(0).toEqualTypeOf<JobEvent>()
  expectTypeOf(jobMachine).toExtend<AnyStateMachine>()
  expectTypeOf<(event: InspectionEvent) => void>().toExtend<Inspect>()
})

test('types log lines as plain data, and a result by id as the requested type', async () => {
  const hf = await connect('memory:')
  const lines = await hf.logs('default/01JDY5ABCDEFGHJKMNPQRSTVWX')
  expectTypeOf(lines).toEqualTypeOf<readonly LogLine[]>()
  expectTypeOf<LogLine['fields']>().toEqualTypeOf<Readonly<Record<string, unknown>>>()
  expectTypeOf(hf.result<{ n: number }>).returns.resolves.toEqualTypeOf<{ n: number }>()
  expectTypeOf(hf.result).returns.resolves.toEqualTypeOf<unknown>()
  await hf.close()
})

test('a job definition with only an input schema can declare its output type', async () => {
  const hf = await connect('memory:')
  const mail = defineJob<{ to: string }, number>('mail', { input: z.object({ to: z.string() }) })
  const dated = defineJob<{ at: string }, number, { at: Date }>('dated', {
    input: z.object({ at: z.string().transform((text) => new Date(text)) }),
  })
  expectTypeOf((await hf.enqueue(mail, { to: 'ada' })).result).returns.resolves.toEqualTypeOf<number>()
  handle(dated, ({ at }) => at.getTime())
  // @ts-expect-error it says a number
  handle(mail, () => 'text')
  // @ts-expect-error the schema takes another input
  defineJob<{ to: number }, number>('mail', { input: z.object({ to: z.string() }) })
  await hf.close()
})

test('a batch handler gets the input and output types of its job definition', () => {
  const measure = defineJob<{ text: string }, number>('measure')
  handleBatch(
    measure,
    (jobs, ctx) => {
      for (const job of jobs) {
        expectTypeOf(job.input).toEqualTypeOf<{ text: string }>()
        expectTypeOf(job.complete).parameters.toEqualTypeOf<[output: number]>()
      }
      expectTypeOf(ctx).not.toHaveProperty('step')
    },
    { size: 10 },
  )
})

test('accepts class instances as an input and as metadata', async () => {
  class Invite {
    name = 'Ada'
  }
  const hf = await connect('memory:')
  const job = await hf.enqueue(plain, new Invite(), { metadata: new Invite() })
  await hf.update(job.id, { input: new Invite(), metadata: new Invite() })
  expectTypeOf(job.result).returns.resolves.toBeNumber()
  await hf.close()
})

test('a generic wrapper of worker.pause is still a listener for any event', () => {
  type Wrapped<Call> = Call extends (...args: infer Args) => infer Result ? (...args: Args) => Result : never
  expectTypeOf<Wrapped<Worker['pause']>>().toExtend<(at: Date) => void>()
})

test('WaitKind keeps its released members, so that an exhaustive Record still compiles', () => {
  expectTypeOf<WaitKind>().toEqualTypeOf<
    'approval' | 'signal' | 'callback' | 'event' | 'sub_job' | 'sleep' | 'start_time' | 'parent' | 'turn'
  >()
})
