/** Tests the `codec` option: round trips, key rotation, and processes that lack a key. */
import {
  EncryptedValue,
  type Holdfast,
  type HoldfastError,
  handle,
  handleBatch,
  inThread,
  type JobContext,
  PermanentError,
  retry,
  Snooze,
} from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, eventually, gate, rejection, within } from '../../../support/event.ts'
import { charge, runHooks } from '../../../support/hooks.ts'
import { echo, keyed, storeEveryKind, task } from '../../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'
import { captureWarnings } from '../../../support/warnings.ts'

const WITHOUT_CODEC_EXPORT = new URL('../../../support/handlers/steps/books.mjs', import.meta.url)
/** Longer than any delay of a postponed job. */
const POSTPONED_MS = 301_000
const echoing = handle(echo, (input) => input)
const decline = () => Promise.reject(new PermanentError('secret', { code: 'DECLINED' }))
const causeOf = ({ cause }: Error): unknown => (cause as Error | undefined)?.message
const ENCRYPTED = expect.any(EncryptedValue)

export function codecSuite({ capabilities, harness }: SuiteContext): void {
  const expectPostponed = async (hf: Holdfast, id: string): Promise<void> =>
    expect(await hf.get(id)).toMatchObject({ state: 'scheduled', attempts: 0, lastFailure: null })

  describe('codec', () => {
    it('returns every kind of value unchanged', async () => {
      const { store } = harness()
      await storeEveryKind(await harness().connect(keyed(1)), capabilities.transactionalEnqueue ? store : null)
    })

    it('stores the code of an error that the codec cannot encode', async () => {
      const { id } = await (await harness().connect()).enqueue(task, null)
      const hf = await harness().connect({ codec: { encode: () => null as never, decode: (bytes) => bytes } })
      await hf.runUntilEmpty({ handlers: [handle(task, decline)] })
      expect((await hf.get(id))?.lastFailure).toEqual({ code: 'DECLINED', message: '[encrypted]', permanent: true })
    })

    it('warns about an input that was stored without the codec', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ ...keyed(1), logger })
      await hf.enqueue(echo, 'encrypted')
      const { id } = await (await harness().connect()).enqueue(echo, 'plain')
      await hf.runUntilEmpty({ handlers: [echoing] })
      expect(withCode('PLAIN_INPUT')).toMatchObject([{ job_id: id }])
    })

    it('finishes workflows that began without a codec and continued under two keys', async () => {
      const clients = [
        await harness().connect(),
        await harness().connect(keyed(1)),
        await harness().connect(keyed(1, 2)),
      ]
      const ran: string[] = []
      const workflow = handle(task, async (input, ctx) => {
        const values = [input]
        for (const name of ['0', '1', '2']) {
          values.push(await ctx.step(`step ${name}`, () => ran.push(name)))
          values.push(await ctx.waitFor(name, { timeout: '1d' }))
        }
        return values
      })
      const { id } = await (clients[0] as Holdfast).enqueue(task, 'input')
      for (const [index, hf] of clients.entries()) {
        await hf.signal(id, String(index), `signal ${index}`)
        await hf.runUntilEmpty({ handlers: [workflow] })
      }
      expect(await clients[2]?.result(id)).toEqual(['input', 1, 'signal 0', 2, 'signal 1', 3, 'signal 2'])
      expect(ran).toEqual(['0', '1', '2'])
      const values = (await clients[1]?.steps(id))?.map(({ value }) => value)
      expect(values).toEqual([1, 'signal 0', 2, 'signal 1', 3, ENCRYPTED])
    })

    it.each([['text'], [new Date(5)], [undefined]])('finds a schedule with the input %s unchanged', async (input) => {
      const register = async (hf: Holdfast) => (await hf.schedule('daily', task, input, { every: '1d' })).outcome
      expect(await register(await harness().connect(keyed(1)))).toBe('created')
      expect(await register(await harness().connect(keyed(1, 2)))).toBe('unchanged')
    })

    it('moves a schedule to the current key when it is registered again, and keeps its next tick', async () => {
      const register = (hf: Holdfast) => hf.schedule('daily', task, 'secret', { every: '1d' })
      const { nextAt } = await register(await harness().connect(keyed(1)))
      const [rotating, rotated] = [await harness().connect(keyed(1, 2)), await harness().connect(keyed(2))]
      for (const result of await Promise.all([1, 2, 3, 4, 5].map(() => register(rotating))))
        expect(result).toMatchObject({ outcome: 'unchanged', nextAt })
      expect(await rotated.schedules()).toMatchObject([{ input: 'secret' }])
    })

    it('names the missing key of a schedule, and replaces the input when it is registered again', async () => {
      const [old, rotated] = [await harness().connect(keyed(1)), await harness().connect(keyed(2))]
      const { nextAt } = await old.schedule('daily', task, 'secret', { every: '1d' })
      expect(await rotated.schedules()).toMatchObject([{ input: { reason: expect.stringContaining('k1') } }])
      const result = await rotated.schedule('daily', task, 'secret', { every: '1d' })
      expect(result).toMatchObject({ outcome: 'changed', nextAt })
      expect(await rotated.schedules()).toMatchObject([{ input: 'secret' }])
    })

    if (capabilities.transactionalEnqueue)
      it('rejects ctx.transaction in a thread whose module does not export the codec', async () => {
        const hf = await harness().connect(keyed(1))
        const job = await hf.enqueue(task, { url: harness().store.url }, { retry: retry.none() })
        await hf.runUntilEmpty({ handlers: [inThread(task, WITHOUT_CODEC_EXPORT)], concurrency: 1 })
        expect((await rejection(job.result())).message).toContain('must export the same codec')
        expect((await hf.steps(job.id)).map(({ name }) => name)).toEqual(['run'])
      })
  })

  describe('codec: a process without the key', () => {
    it.each([
      ['no codec', {}, echoing],
      ['another key', keyed(2), echoing],
      [
        'a batch handler',
        keyed(2),
        handleBatch(echo, (jobs) => jobs.map((job) => job.complete(job.input)), { size: 3 }),
      ],
    ])('postpones only the unreadable jobs (%s)', async (_, options, handler) => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect(options)]
      const unreadable = [await hf.enqueue(echo, 'secret'), await hf.enqueue(echo, undefined)]
      const readable = await keyless.enqueue(echo, 'readable')
      await keyless.runUntilEmpty({ handlers: [handler] })
      expect(await readable.result()).toBe('readable')
      for (const { id } of unreadable) await expectPostponed(hf, id)
      await harness().advance(POSTPONED_MS)
      await hf.runUntilEmpty({ handlers: [handler] })
      expect(await Promise.all(unreadable.map((job) => job.result()))).toEqual(['secret', undefined])
    })

    it('names the worker in explain', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      const worker = await harness().worker(keyless, { handlers: [echoing] })
      await eventually(async () => (await hf.workers()).length === 1, 'the first heartbeat')
      const { id } = await hf.enqueue(echo, 1)
      const blocker = await eventually(
        async () => (await hf.explain(id))?.blockers.find(({ kind }) => kind === 'missing_key'),
        'the blocker',
      )
      expect(blocker).toMatchObject({ workerIds: [worker.id] })
    })

    // In each case the input is readable, and a process with a newer key writes the value that the handler needs.
    it.each<[string, (ctx: JobContext) => Promise<unknown>]>([
      ['checkpoint', (ctx) => ctx.step('step', () => 'secret')],
      ['signal', (ctx) => ctx.waitFor('signal', { timeout: '1d' })],
      ['parent output', async (ctx) => (await ctx.parents())[0]?.output],
      ['sub-job output', (ctx) => ctx.invoke('call', echo, 'secret', { queue: 'parts' })],
      ['live output', (ctx) => ctx.emit('secret').then(() => 'secret')],
    ])('postpones a job with an unreadable %s, even if the handler catches the error', async (kind, read) => {
      const [old, current] = [await harness().connect(keyed(1)), await harness().connect(keyed(1, 2))]
      const parent = await current.enqueue(echo, 'secret', { queue: 'parts' })
      const runParts = () => current.runUntilEmpty({ handlers: [echoing], queues: ['parts'] })
      await runParts()
      const { id } = await old.enqueue(task, null, { after: parent.id })
      const handlers = [handle(task, (_, ctx) => read(ctx).catch(() => 'fallback'))]
      if (kind === 'signal') await current.signal(id, 'signal', 'secret')
      if (kind === 'checkpoint' || kind === 'live output') {
        const snoozing = handle(task, (_, ctx) => read(ctx).then(() => Promise.reject(new Snooze('1m'))))
        await current.runUntilEmpty({ handlers: [snoozing] })
        await harness().advance(POSTPONED_MS)
      }
      if (kind === 'sub-job output') {
        await old.runUntilEmpty({ handlers })
        await runParts()
        await eventually(async (see) => see((await old.get(id))?.state) === 'queued', 'the resumed caller')
      }
      expect(await old.runUntilEmpty({ handlers })).toBe(1)
      await expectPostponed(old, id)
      await harness().advance(POSTPONED_MS)
      await current.runUntilEmpty({ handlers })
      expect(await current.result(id)).toBe('secret')
    })

    it.each<[string, (ctx: JobContext) => Promise<unknown>]>([
      ['step', (ctx) => ctx.step('step', decline, { retry: retry.none() })],
      ['parent', async (ctx) => (await ctx.parents())[0]?.failure?.message],
      ['sub-job', (ctx) => ctx.invoke('call', echo, null, { queue: 'parts' })],
    ])('postpones a job that needs the unreadable error of a %s', async (_, read) => {
      const [old, current] = [await harness().connect(keyed(1)), await harness().connect(keyed(1, 2))]
      const failParts = () => current.runUntilEmpty({ handlers: [handle(echo, decline)], queues: ['parts'] })
      const after = await old.enqueue(echo, null, { queue: 'parts' })
      await failParts()
      const { id } = await old.enqueue(task, null, { after, onParentFailure: 'run' })
      const snoozing = handle(task, (_, ctx) =>
        read(ctx)
          .catch(causeOf)
          .then(() => Promise.reject(new Snooze('1m'))),
      )
      await current.runUntilEmpty({ handlers: [snoozing] })
      await failParts()
      await harness().advance(POSTPONED_MS)
      const handlers = [handle(task, (_, ctx) => read(ctx).catch(causeOf))]
      await eventually(async () => (await old.runUntilEmpty({ handlers })) === 1, 'the run without the key')
      await expectPostponed(old, id)
      await harness().advance(POSTPONED_MS)
      await current.runUntilEmpty({ handlers })
      expect(await current.result(id)).toBe('secret')
    })

    it('shows the code of an error, and copies a failed step to a replay', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      const { id } = await hf.enqueue(task, null)
      const failing = handle(task, async (_, ctx) => {
        await ctx.step('caught', decline, { retry: retry.none() }).catch(causeOf)
        await ctx.step('next', () => ctx.log.warn({ code: 'DECLINED', card: 'secret' }, 'secret'))
        await decline()
      })
      await hf.runUntilEmpty({ handlers: [failing] })
      const failure = { code: 'DECLINED', message: '[encrypted]' }
      expect(await keyless.get(id)).toMatchObject({ dlqCode: 'DECLINED', lastFailure: failure })
      expect(await keyless.attempts(id)).toMatchObject([{ failure }])
      expect((await keyless.steps(id))[0]).toMatchObject({ failure })
      expect(await keyless.logs(id)).toMatchObject([{ msg: '[encrypted]', fields: { code: 'DECLINED' } }])
      expect((await keyless.explain(id))?.summary).toContain('DECLINED')
      const replay = await keyless.replay(id, { fromStep: 'next' })
      expect(await hf.steps(replay.id)).toMatchObject([{ failure: { message: 'secret' } }])
    })

    it('shows records, rejects reads of values, and replays without decoding', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      const { id } = await hf.enqueue(task, 'secret')
      let steps = 0
      const workflow = handle(task, async (input, ctx) => {
        await Promise.all([ctx.progress(input), ctx.emit(input)])
        return [input, await ctx.step('step', () => ++steps)]
      })
      await hf.runUntilEmpty({ handlers: [workflow] })
      const job = await keyless.get(id)
      expect(job).toMatchObject({ input: ENCRYPTED, output: ENCRYPTED, progress: ENCRYPTED })
      expect((await keyless.list()).jobs).toMatchObject([{ id }])
      expect(await keyless.steps(id)).toMatchObject([{ value: ENCRYPTED }])
      const reads = [keyless.result(id), keyless.progress(id).next(), keyless.liveOutput(id), keyless.watch(id).next()]
      expect(await Promise.all(reads.map(codeOf))).toEqual(reads.map(() => 'VALUE_UNREADABLE'))
      expect(await codeOf(keyless.enqueue(task, job?.input))).toBe('INVALID_PAYLOAD')
      const replay = await keyless.replay(id, { resume: true })
      await hf.runUntilEmpty({ handlers: [workflow] })
      expect(await hf.result(replay.id)).toEqual(['secret', 1])
    })

    it('rejects a new input in update and replay', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      const { id } = await hf.enqueue(task, 'secret')
      expect(await codeOf(keyless.update(id, { input: 'edited' }))).toBe('VALUE_UNREADABLE')
      await keyless.update(id, { priority: 1 })
      await hf.cancel(id)
      expect(await codeOf(keyless.replay(id, { input: 'edited' }))).toBe('VALUE_UNREADABLE')
      expect((await hf.list()).jobs).toMatchObject([{ id, priority: 1 }])
      expect((await hf.get(id))?.input).toBe('secret')
      expect((await keyless.get((await hf.replay(id, { input: 'edited' })).id))?.input).toEqual(ENCRYPTED)
    })

    it('does not report an unreadable signal as a snooze in explain', async () => {
      const [old, current] = [await harness().connect(keyed(1)), await harness().connect(keyed(1, 2))]
      const { id } = await old.enqueue(task, null)
      await current.signal(id, 'signal', 'secret')
      await harness().worker(old, { handlers: [handle(task, (_, ctx) => ctx.waitFor('signal', { timeout: '1d' }))] })
      const summary = await eventually(async () => {
        const summary = (await old.explain(id))?.summary ?? ''
        return /without using an attempt.*cannot decrypt the values/.test(summary) && summary
      }, 'the postponed job')
      expect(summary).toMatch(/^postponed, without using an attempt/)
    })

    it('leaves a failure hook to a process with the key', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      const { id } = await hf.enqueue(charge, 'secret')
      await keyless.cancel(id)
      expect(await runHooks(keyless)).toEqual([])
      expect(await codeOf(keyless.remove(id))).toBe('VALUE_UNREADABLE')
      await harness().advance(POSTPONED_MS)
      expect(await runHooks(hf)).toMatchObject([{ id, input: 'secret' }])
    })

    it('does not give a failure hook an unreadable error', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      const { id } = await keyless.enqueue(charge, 'plain')
      // This worker cannot read the error that it writes, so it leaves the hook too.
      const writer = await harness().connect({ codec: { ...keyed(1).codec, decode: keyed(2).codec.decode } })
      await writer.runUntilEmpty({ handlers: [handle(charge, decline)] })
      expect(await codeOf(keyless.remove(id))).toBe('VALUE_UNREADABLE')
      await harness().advance(POSTPONED_MS)
      expect(await runHooks(hf)).toMatchObject([{ id, failure: { message: 'secret' } }])
    })

    it('fires and pauses a schedule, but does not overwrite it', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      await hf.schedule('hourly', echo, 'secret', { every: '1h' })
      await harness().advance(3_600_000)
      await keyless.maintain()
      await keyless.pauseSchedule('hourly')
      expect(await codeOf(keyless.schedule('hourly', echo, 'secret', { every: '1h' }))).toBe('VALUE_UNREADABLE')
      const [schedule] = await keyless.schedules()
      expect(schedule).toMatchObject({ input: ENCRYPTED, isPaused: true })
      const id = schedule?.lastJobId ?? ''
      expect([(await keyless.get(id))?.input, (await hf.get(id))?.input]).toEqual([ENCRYPTED, 'secret'])
    })

    it('stops a consumer before an unreadable event, without skipping it', async () => {
      const [hf, keyless] = [await harness().connect(keyed(1)), await harness().connect()]
      await keyless.stream('events').publish('happened', 'plain')
      await hf.stream('events').publish('happened', 'secret')
      await keyless.stream('events').publish('happened', 'last')
      const seen: unknown[] = []
      const consume = (client: Holdfast) =>
        client.stream('events').consume('group', (events) => void seen.push(...events.map(({ value }) => value)), {
          ...{ from: 'start', batch: 10, poll: 50, onPoison: 'skip', retry: retry.none() },
        })
      const consumer = await consume(keyless)
      const failed = gate<HoldfastError>()
      consumer.on('error', failed.open)
      expect((await within(failed.passed, 'the error event')).code).toBe('VALUE_UNREADABLE')
      await consumer.stop()
      expect(seen).toEqual(['plain'])
      expect(await codeOf(keyless.stream('events').readNext('group'))).toBe('VALUE_UNREADABLE')
      expect((await keyless.stream('events').read()).map(({ value }) => value)).toEqual(['plain', ENCRYPTED, 'last'])
      await consume(hf)
      await eventually(() => seen.length === 3, 'the remaining events')
      expect(seen).toEqual(['plain', 'secret', 'last'])
    })
  })
}
