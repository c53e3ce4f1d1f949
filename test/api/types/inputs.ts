/** Checks every call that takes a definition and a value. The compiler checks this file, and nothing runs it. */
import {
  defineEntity,
  defineEvent,
  defineJob,
  type EnqueueOptions,
  type Holdfast,
  handle,
  handleBatch,
  handleEntity,
  type InputOf,
  type JobContext,
  type JobContract,
  type JobHandle,
  type OutputOf,
  type Transaction,
} from 'holdfast'
import { expectTypeOf } from 'vitest'
import { z } from 'zod'

type Mail = { to: string; body: string }
type Json = string | number | boolean | null | Json[] | { [key: string]: Json }
type Tree = { kind: 'leaf' | 'branch'; at: Date; children: Tree[] }
declare const hf: Holdfast, ctx: JobContext, tx: Transaction
declare const good: Mail, partial: { to: string }, optional: Partial<Mail>, maybe: Mail | undefined
declare const nullable: { to: string | null; body: string }, mixed: { to: string | number; body: string }
declare const body: unknown, record: Record<string, unknown>, json: Json, someObject: object, tree: Tree

const schema = z.object({ to: z.string(), body: z.string() })
const mail = defineJob<Mail, Mail>('mail')
const checked = defineJob('checked', { input: schema, output: schema, signals: { edit: schema } })
const digest = defineJob<{ mails: Mail[] }, Mail>('digest')
const byName = defineJob<Record<string, Mail>>('by-name')
const resize = defineJob<{ fit: 'cover' | 'fill'; size: [number, number]; note?: string }>('resize')
const paint = defineJob<{ color: 'red' | 'blue' }, { status: 'ok' }>('paint')
const crawl = defineJob<{ seen: Set<string> }, { seen: Set<string> }>('crawl')
const notify = defineJob<{ via: Set<'mail' | 'sms'>; flags?: Map<string, 'on' | 'off'>; shard?: 1n | 2n }>('notify')
const outbox = defineJob<Map<string, Set<Mail>>>('outbox')
const sent = defineEvent<Mail>('sent')
const inbox = defineEntity<number, { add: Mail }, { add: Mail }>('inbox', { initial: () => 0 })
const jobs = { mail, digest }
const options = { every: '1h' } as const

export function rejectsWrongValues(): void {
  // @ts-expect-error a field is missing
  hf.enqueue(mail, partial)
  // @ts-expect-error a field of the schema is missing
  hf.enqueue(checked, partial)
  // @ts-expect-error all fields are missing
  hf.enqueue(mail, {})
  // @ts-expect-error a field may be missing
  hf.enqueue(mail, optional)
  // @ts-expect-error a field may be null
  hf.enqueue(mail, nullable)
  // @ts-expect-error a field of a literal may be null
  hf.enqueue(mail, { to: nullable.to, body: '' })
  // @ts-expect-error a field may be a number
  hf.enqueue(mail, mixed)
  // @ts-expect-error the input may be undefined
  hf.enqueue(mail, maybe)
  // @ts-expect-error the input is undefined
  hf.enqueue(mail, undefined)
  // @ts-expect-error the input is null
  hf.enqueue(mail, null)
  // @ts-expect-error a field is unknown
  hf.enqueue(mail, { to: '', body: '', cc: '' })
  // @ts-expect-error a nested field is missing
  hf.enqueue(digest, { mails: [partial] })
  // @ts-expect-error a field is missing in a record
  hf.enqueue(byName, {} as Record<string, typeof partial>)
  // @ts-expect-error the tuple is too short
  hf.enqueue(resize, { fit: 'cover', size: [1] })
  // @ts-expect-error a string is not a date
  hf.enqueue(defineJob<Tree>('tree'), { ...tree, children: [{ ...tree, at: '' }] })
  // @ts-expect-error a field is unknown, next to an array
  hf.enqueue(digest, { mails: [good], cc: '' })
  // @ts-expect-error the definition does not match the type argument
  hf.enqueue<Mail, Mail>(digest, good)
  // @ts-expect-error the literal is wrong
  hf.enqueue(paint, { color: 'green' })
  // @ts-expect-error the input does not match the type argument
  hf.enqueue<Mail, Mail>('mail', partial)
  // @ts-expect-error the items of the set are wrong
  hf.enqueue(crawl, { seen: new Set([1]) })
  // @ts-expect-error an array is not a set
  hf.enqueue(crawl, { seen: ['a'] })
  // @ts-expect-error a map is not a set
  hf.enqueue(crawl, { seen: new Map<string, string>() })
  // @ts-expect-error the keys of the map are wrong
  hf.enqueue(outbox, new Map([[1, new Set([good])]]))
  // @ts-expect-error a field is missing in a set in a map
  hf.enqueue(outbox, new Map([['a', new Set([partial])]]))
}

export function rejectsWrongGenericValues<In>(job: JobContract<In>, list: JobContract<In[]>, input?: In): void {
  // @ts-expect-error the input may be undefined
  hf.enqueue(job, input)
  // @ts-expect-error the input is unrelated
  hf.enqueue(job, good)
  // @ts-expect-error the items are unrelated
  hf.enqueue(list, [good])
}

export function rejectsWrongGenericOutputs<Out>(job: JobContract<Mail, Mail, { item: Out; to: string }>, item: Out) {
  // @ts-expect-error a field is missing
  handle(job, async () => ({ item }))
  // @ts-expect-error a field has the wrong type
  handle(job, async () => ({ item, to: 1 }))
}

export function checksEveryCall(): void {
  // @ts-expect-error a field is missing
  hf.enqueueTx(tx, mail, partial)
  // @ts-expect-error a field is missing
  hf.enqueueMany([{ job: mail, input: partial }])
  // @ts-expect-error a field is missing
  hf.schedule('id', mail, partial, options)
  // @ts-expect-error a field is missing
  hf.syncSchedules('', [{ id: 'id', job: mail, input: partial, options }])
  // @ts-expect-error a field is missing
  hf.update('id', { job: mail, input: partial })
  // @ts-expect-error a field is missing
  hf.signal('id', 'edit', partial, { job: checked })
  // @ts-expect-error a field is missing
  hf.sendEvent(sent, 'key', partial)
  // @ts-expect-error a field is missing
  hf.entity(inbox, 'key').send('add', partial)
  // @ts-expect-error a field is missing
  hf.stream<{ sent: Mail }>('mails').publish('sent', partial)
  // @ts-expect-error a field is missing
  ctx.enqueue(mail, partial)
  // @ts-expect-error a field is missing
  ctx.invoke('name', mail, partial)
  // @ts-expect-error a field is missing
  ctx.invokeMany('name', mail, [good, partial])
  // @ts-expect-error a field is missing
  ctx.ask('name', inbox, 'key', 'add', partial)
  // @ts-expect-error a field is missing
  ctx.sendEvent(sent, 'key', partial)
  // @ts-expect-error a field is missing
  handle(mail, () => partial)
  // @ts-expect-error a field is missing
  handle(checked, async () => partial)
  // @ts-expect-error the output may be undefined
  handle(mail, async (input) => (input.to === '' ? maybe : input))
  // @ts-expect-error the output may be undefined
  handle(mail, async () => maybe)
  // @ts-expect-error a field is missing
  handleBatch(mail, (jobs) => jobs[0]?.complete(partial), { size: 2 })
  // @ts-expect-error a field is missing
  handleEntity(inbox, { add: () => partial })
}

export function acceptsValuesForSchemaToCheck(): void {
  hf.enqueue(checked, body)
  if (body) hf.enqueue(checked, body)
  hf.enqueue(checked, JSON.parse(''))
  hf.enqueue(checked, record)
  hf.enqueue(checked, json)
  hf.enqueue(checked, someObject)
  hf.enqueue(checked, { to: record.to, body: '' })
  hf.enqueueTx(tx, checked, body)
  hf.schedule('id', checked, body, options)
  ctx.enqueue(checked, body)
  ctx.invoke('name', checked, body)
  ctx.invokeMany('name', checked, [body])
  handle(checked, async () => body)
}

export function acceptsCorrectValues(mails: readonly Mail[], note: string | undefined, name: 'mail' | 'digest'): void {
  const widened = { fit: 'cover', size: [1, 2] }
  const extended = { ...good, cc: '' }
  const output = { status: 'ok' }
  hf.enqueue(resize, widened)
  hf.enqueue(resize, { fit: 'cover', size: [1, 2] })
  hf.enqueue(resize, widened as typeof widened & { note?: typeof note })
  hf.enqueue(mail, extended)
  hf.enqueue(digest, { mails })
  hf.enqueue(defineJob<Tree>('tree'), tree)
  hf.enqueue(defineJob<Json>('json'), json)
  hf.enqueue(defineJob<void>('nothing'), undefined)
  hf.enqueue(defineJob<void>('nothing'), null)
  hf.enqueue(defineJob<Record<string, never>>('empty'), {})
  hf.enqueue(defineJob('untyped'), maybe)
  hf.enqueue(name, partial)
  hf.enqueue(JSON.parse(''), partial)
  hf.enqueue(note ?? mail, good)
  hf.enqueue<Mail, Mail>(mail, good)
  hf.enqueue<Mail, Mail>('mail', good)
  hf.enqueue(jobs[name], body)
  const entries = [
    { job: mail, input: good },
    { job: digest, input: { mails: [good] } },
  ]
  for (const { job, input } of entries) hf.enqueue(job, input)
  ctx.invokeMany(
    'name',
    paint,
    mails.map(() => ({ color: 'red' })),
  )
  handle(defineJob('untyped'), (input) => [input])
  handle(mail, () => Promise.reject(new Error('no')))
  handle(mail, (_input, { step }) => step('send', () => good))
  handle(mail, (input) => (note === undefined ? input : Promise.resolve(input)))
  handle(defineJob<Mail, Mail[]>('list'), async (input) => (note === undefined ? [] : [input]))
  handle(paint, async () => output)
  handle(paint, async () => ({ status: 'ok' }))
  handle(paint, async (_input) => ({ status: 'ok' }))
  handle(mail, (input) => new Promise((resolve) => resolve(input)))
  handle(defineJob<Mail, void>('void'), async () => {})
  handle(defineJob<Mail, undefined>('undefined'), async (): Promise<void> => {})
}

export function acceptsCollections(): void {
  const seen = new Set()
  const sharded = { via: new Set(['sms']), shard: 1n }
  hf.enqueue(crawl, { seen: new Set() })
  hf.enqueue(crawl, { seen })
  hf.enqueue(notify, { via: new Set(['mail']), flags: new Map([['beta', 'on']]) })
  hf.enqueue(notify, { via: new Set(), flags: new Map() })
  hf.enqueue(notify, sharded)
  hf.enqueue(outbox, new Map([['a', new Set()]]))
  hf.enqueue(defineJob<{ at: ReadonlySet<[number, number]> | null }>('pairs'), { at: new Set([[1, 2]]) })
  hf.enqueue(defineJob<Record<string, Set<string>>>('groups'), Object.fromEntries([['a', new Set()]]))
  hf.enqueue(defineJob<{ rows: string[][] }>('rows'), { rows: Array.from({ length: 2 }, () => []) })
  hf.enqueueTx(tx, crawl, { seen: new Set() })
  hf.schedule('id', crawl, { seen: new Set() }, options)
  ctx.enqueue(crawl, { seen: new Set() })
  ctx.invoke('name', crawl, { seen: new Set() })
  ctx.invokeMany('name', crawl, [{ seen: new Set() }])
  handle(crawl, async () => ({ seen: new Set() }))
  handle(crawl, (_input) => ({ seen: new Set() }))
}

// biome-ignore lint/suspicious/noExplicitAny: applications declare their decorators like this
type Any = any
type AnyJob<In, Out> = JobContract<In, Any, Out, Any> | string

export declare class ClientDecorator implements Pick<Holdfast, 'enqueue' | 'enqueueTx' | 'schedule'> {
  enqueue<In, Out>(job: AnyJob<In, Out>, input: In, options?: EnqueueOptions): Promise<Any>
  enqueueTx<In, Out>(transaction: Transaction, job: AnyJob<In, Out>, input: In): Promise<Any>
  schedule<In, Out>(id: string, job: AnyJob<In, Out>, input: In): Promise<Any>
}

export declare class ContextDecorator implements Pick<JobContext, 'enqueue' | 'invoke' | 'invokeMany'> {
  enqueue<In>(job: AnyJob<In, Any>, input: In): Promise<Any>
  invoke<In, Out>(name: string, job: AnyJob<In, Out>, input: In): Promise<Any>
  invokeMany<In, Out>(name: string, job: AnyJob<In, Out>, inputs: readonly In[]): Promise<Any>
}

export const wrappers = [
  <Out>(job: JobContract<Mail, Mail, Set<Out>>) => handle(job, async () => new Set()),
  <Out>(job: JobContract<Mail, Mail, { seen: Set<Out> }>) => handle(job, async () => ({ seen: new Set() })),
  <Out>(job: JobContract<Mail, Mail, { seen: Map<string, Out> }>) => handle(job, (_input) => ({ seen: new Map() })),
  <In>(job: JobContract<{ seen: Set<In> }>) => hf.enqueue(job, { seen: new Set() }),
  <In, Out>(job: JobContract<In, In, Out>, input: In): Promise<JobHandle<Out>> => hf.enqueue(job, input),
  <In, Job extends JobContract<In>>(job: Job, input: In) => hf.enqueue(job, input),
  <In>(job: JobContract<In> | string, input: In) => ctx.enqueue(job, input),
  <In>(job: JobContract<In>, inputs: In[]) => ctx.invokeMany('name', job, inputs),
  <In>(job: JobContract<In>) => hf.enqueue(job, body),
  <In>(job: JobContract<{ items: In[]; note: string }>, item: In) => hf.enqueue(job, { items: [item], note: '' }),
  <Out>(job: JobContract<Mail, Mail, { items: Out[] }>, item: Out) => handle(job, async () => ({ items: [item] })),
  <Schema extends z.ZodType>(input: Schema, value: z.input<Schema>) => hf.enqueue(defineJob('any', { input }), value),
  <In extends Mail>(input: In) => hf.enqueue(mail, input),
  <Name extends string, In>(name: Name, input: In) => hf.enqueue(name, input),
  <Job extends JobContract>(job: Job, input: InputOf<Job>) => hf.enqueue(job, input),
  <Job extends JobContract>(job: Job, input: Job extends JobContract<infer In> ? In : never) => hf.enqueue(job, input),
  <In, Out>(job: JobContract<In, In, Out>, run: (input: In) => Out | Promise<Out>) => handle(job, run),
  <In, Out>(job: JobContract<In, In, Out>, run: (input: In) => Promise<Out>) =>
    handle(job, async (input) => await run(input)),
  (...args: Parameters<Holdfast['enqueue']>) => hf.enqueue(...args),
  <Job extends JobContract>(job: Job, run: () => Promise<OutputOf<Job>>) => handle(job, run),
  <In, Out>(job: JobContract<In, In, Out>) => handle(job, async () => body),
  <In>(job: JobContract<{ data: In; to: string }>, data: In) => hf.enqueue(job, { data, to: '' }),
  <In>(job: JobContract<In & Mail>, data: In, fields: Mail) => hf.enqueue(job, { ...data, ...fields }),
  <In>(job: JobContract<In & { to: string }>, data: In) => ctx.invoke('name', job, { ...data, to: '' }),
  (...args: Parameters<typeof handle>) => handle(...args),
]

export const spy: Holdfast['enqueue'] = (job, input, settings) => hf.enqueue(job, input, settings)
export const doubles: JobContext['enqueue'][] = [
  hf.enqueue,
  async (job) => ({ id: typeof job === 'string' ? job : job.type, deduplicated: false }),
  (job: JobContract | string, input: unknown, settings?: EnqueueOptions) => hf.enqueue(job, input, settings),
  <In>(job: JobContract<In, unknown> | string, input: In) => hf.enqueue(job, input),
]
export const port: { enqueue<In>(job: JobContract<In>, input: In): Promise<{ id: string }> } = hf

const count = defineJob('count', { input: z.string().transform(Number), output: z.number().transform(String) })
expectTypeOf<InputOf<typeof mail>>().toEqualTypeOf<Mail>()
expectTypeOf<InputOf<typeof count>>().toEqualTypeOf<string>()
expectTypeOf<OutputOf<typeof count>>().toEqualTypeOf<string>()
expectTypeOf<OutputOf<typeof resize>>().toBeUnknown()
expectTypeOf(await ctx.invoke('name', checked, body)).toEqualTypeOf<Mail>()
