/** Test keys, and a workload that stores a distinct secret in every kind of value that a codec covers. */
import { type Codec, defineJob, type Holdfast, handle, inThread, PermanentError, retry } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { expect } from 'vitest'
import { z } from 'zod'
import { eventually } from '../../event.ts'
import { charge, runHooks } from '../../hooks.ts'
import type { OpenedStore } from '../harness.ts'

export const MODULE = new URL('../../handlers/encrypted.mjs', import.meta.url)

/** Returns a codec with the keys of these numbers. The last one is current. */
export function keyed(...numbers: readonly number[]): { readonly codec: Codec } {
  const keys = Object.fromEntries(numbers.map((number) => [`k${number}`, Buffer.alloc(32, number)]))
  return { codec: encryption({ current: `k${numbers.at(-1)}`, keys }) }
}

export const task = defineJob<unknown, unknown>('task')
export const echo = defineJob<unknown, unknown>('echo')

/**
 * Checks that each secret is read back, and returns the secrets. They are all still stored afterwards. `store` is null if
 * it has no transactions. `padding` enlarges every value except the errors.
 */
export async function storeEveryKind(hf: Holdfast, store: Pick<OpenedStore, 'url' | 'transact'> | null, padding = '') {
  const secrets = new Set<string>()
  const secret = (kind: string): string => {
    secrets.add(`secret:${kind}:end`)
    return `secret:${kind}:end${/error|cause|validation/.test(kind) ? '' : padding}`
  }
  await runWorkflow(hf, secret)
  await storeUnfinished(hf, secret)
  await failAndReplay(hf, secret)
  await storeErrors(hf, secret)
  if (store !== null) await useTransactions(hf, store, secret)
  return [...secrets]
}

type Secret = (kind: string) => string

async function runWorkflow(hf: Holdfast, secret: Secret): Promise<void> {
  const parent = await hf.enqueue(echo, new Map([['binary', secret('binary input')]]))
  const job = await hf.enqueue(task, secret('input'), { after: parent.id })
  await hf.signal(job.id, 'go', secret('signal'))
  const workflow = handle(task, async (input, ctx) => {
    await ctx.progress(secret('progress'))
    await ctx.emit(secret('live output'))
    const parents = (await ctx.parents()).map(({ output }) => output)
    const step = await ctx.step('step', () => secret('step'))
    const subJob = await ctx.invoke('call', echo, secret('sub-job'))
    return [input, parents, step, subJob, await ctx.waitFor('go', { timeout: '1d' }), secret('output')]
  })
  await eventually(async (see) => {
    await hf.runUntilEmpty({ handlers: [workflow, handle(echo, (input) => input)] })
    return see((await hf.get(job.id))?.state) === 'completed'
  }, 'the workflow')
  const parents = [new Map([['binary', secret('binary input')]])]
  expect(await job.result()).toEqual([secret('input'), parents, ...['step', 'sub-job', 'signal', 'output'].map(secret)])
  expect((await hf.get(job.id))?.progress).toBe(secret('progress'))
  expect((await hf.liveOutput(job.id)).entries.map(({ value }) => value)).toEqual([secret('live output')])
  expect((await hf.steps(job.id)).map(({ value }) => value)).toEqual(['step', 'sub-job', 'signal'].map(secret))
}

async function storeUnfinished(hf: Holdfast, secret: Secret): Promise<void> {
  const options = { queue: 'unserved' }
  const edited = await hf.enqueue(task, null, options)
  await hf.update(edited.id, { input: secret('update') })
  await hf.signal(edited.id, 'later', secret('pending signal'))
  const debounce = { key: 'key', wait: '1h' } as const
  const debounced = await hf.enqueue(task, null, { ...options, debounce })
  await hf.enqueue(task, secret('debounce'), { ...options, debounce })
  await hf.schedule('idle', task, secret('schedule'), { ...options, every: '1h' })
  await hf.schedule('fired', task, secret('scheduled job'), { ...options, every: '1h' })
  const fired = await hf.runSchedule('fired')
  const inputs = await Promise.all([edited, debounced, fired].map(async ({ id }) => (await hf.get(id))?.input))
  expect(inputs).toEqual(['update', 'debounce', 'scheduled job'].map(secret))
  expect((await hf.schedules()).map(({ input }) => input)).toEqual(['scheduled job', 'schedule'].map(secret))
  await hf.stream('events').publish('happened', secret('event'))
  expect(await hf.stream('events').read()).toMatchObject([{ value: secret('event') }])
}

async function failAndReplay(hf: Holdfast, secret: Secret): Promise<void> {
  const { id } = await hf.enqueue(charge, secret('hook'))
  await hf.signal(id, 'never', secret('inherited signal'))
  const failing = handle(charge, async (_, ctx) => {
    await ctx.step('step', () => secret('inherited step'))
    throw new PermanentError('declined')
  })
  await hf.runUntilEmpty({ handlers: [failing] })
  expect(await runHooks(hf)).toMatchObject([{ input: secret('hook') }])
  const replay = await hf.replay(id, { resume: true, afterHook: 'resume', input: secret('replay'), queue: 'unserved' })
  expect((await hf.get(replay.id))?.input).toBe(secret('replay'))
  expect(await hf.steps(replay.id)).toMatchObject([{ value: secret('inherited step') }])
}

async function storeErrors(hf: Holdfast, secret: Secret): Promise<void> {
  const options = { queue: 'errors', retry: retry.immediate(2) }
  const strict = defineJob('strict', { ...options, input: z.strictObject({}) })
  const invalid = await hf.enqueue('strict', { [secret('validation')]: 1 }, options)
  const { id } = await hf.enqueue(task, null, options)
  const fail = (kind: string) => () => Promise.reject(new PermanentError(secret(kind)))
  const failing = handle(task, async (_, ctx) => {
    await ctx.step('step', fail('step error'), { retry: retry.none() }).catch(() => null)
    await ctx.invoke('call', echo, null, options).catch(() => null)
    if (ctx.attempt === 1) throw new Error(secret('retried error'))
    ctx.log.info({ note: secret('logged error field') }, secret('logged error note'))
    ctx.log.error(new Error(secret('logged error')))
    throw new PermanentError(secret('error'), { code: 'DECLINED', cause: new Error(secret('cause')) })
  })
  const handlers = [failing, handle(echo, fail('sub-job error')), handle(strict, () => null)]
  await eventually(async (see) => {
    await hf.runUntilEmpty({ handlers, queues: ['errors'] })
    return see((await hf.get(id))?.state) === 'dlq'
  }, 'the dead letter')
  const lastFailure = { code: 'DECLINED', message: secret('error'), cause: { message: secret('cause') } }
  expect((await hf.list({ queue: 'errors', type: 'task' })).jobs).toMatchObject([{ dlqCode: 'DECLINED', lastFailure }])
  const messages = (await hf.attempts(id)).flatMap(({ failure }) => failure?.message ?? [])
  expect(messages).toEqual(['retried error', 'error'].map(secret))
  const steps = ['step error', 'sub-job error'].map((kind) => ({
    value: undefined,
    failure: { message: secret(kind) },
  }))
  expect(await hf.steps(id)).toMatchObject(steps)
  expect(await hf.logs(id)).toMatchObject([
    { msg: secret('logged error note'), fields: { note: secret('logged error field') } },
    { msg: secret('logged error') },
  ])
  expect((await hf.get(invalid.id))?.lastFailure?.message).toContain(secret('validation'))

  const stream = hf.stream('poison')
  const consumer = await stream.consume('group', fail('consumer error'), { onPoison: 'skip', retry: retry.none() })
  await stream.publish('happened', null)
  await eventually(async () => {
    const { jobs } = await hf.list({ state: 'dlq' })
    return jobs.some(({ lastFailure }) => lastFailure?.message === secret('consumer error'))
  }, 'the skipped event')
  await consumer.stop()
}

async function useTransactions(hf: Holdfast, { url, transact }: Pick<OpenedStore, 'url' | 'transact'>, secret: Secret) {
  let id = ''
  await transact?.(async (transaction) => {
    id = (await hf.enqueueTx(transaction, task, secret('enqueueTx'))).id
    await hf.publishTx(transaction, 'events', 'happened', secret('publishTx'))
  })
  const threaded = defineJob<unknown>('threaded', { retry: retry.none() })
  const inThreadJob = await hf.enqueue(threaded, { url, text: secret('thread') })
  const inline = handle(task, async (input, ctx) => [input, await ctx.transaction('commit', () => secret('commit'))])
  await hf.runUntilEmpty({
    handlers: [inline, inThread(threaded, MODULE)],
    concurrency: 1,
    transaction: (work) => transact?.(work),
  })
  expect(await hf.result(id)).toEqual(['enqueueTx', 'commit'].map(secret))
  expect(await inThreadJob.result()).toEqual(['thread', 'thread'].map(secret))
  expect((await hf.stream('events').read()).at(-1)?.value).toBe(secret('publishTx'))
}
