/** Tests the API of `durableActor`, and the timers of a machine. */
import { rehearse } from 'holdfast/testing'
import { durableActor, handleMachine } from 'holdfast/xstate'
import { describe, expect, it, vi } from 'vitest'
import { readUlidTime } from '#dist/src/core/random.js'
import { HOUR } from '../../support/deduplication.ts'
import { errand, handlers, logWhenIdle, startErrand } from '../../support/errand.ts'
import { codeOf, eventually, gate, rejection } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

export function durableActorSuite({ capabilities, harness }: SuiteContext): void {
  describe.each(["the worker's client", 'another client'])('on %s', (client) => {
    async function connect() {
      const hf = await harness().connect()
      await harness().worker(hf, { handlers })
      return client === 'another client' ? harness().connect() : hf
    }

    it('starts once, reports snapshots and emitted events in order, and finishes', async () => {
      const hf = await connect()
      const actor = durableActor(hf, errand, 'k')
      expect(await actor.getSnapshot()).toBeUndefined()
      expect(await codeOf((await actor.send({ type: 'END' })).result())).toBe('JOB_DEAD')
      const [values, notes, completed] = [[] as unknown[], [] as unknown[], gate()]
      actor.subscribe({ next: ({ value }) => values.push(value), complete: completed.open })
      actor.on('noted', ({ note }) => notes.push(note))
      // The second reference has no subscription to wait for, and a wrapped client.
      const second = durableActor({ ...hf, entity: hf.entity.bind(hf) }, errand, 'k')
      await Promise.all([
        actor.start([0]),
        ...[1, 2, 3].map((note) => (note === 2 ? actor : second).send({ type: 'NOTE', note })),
      ])
      expect(await (await actor.start([9])).result()).toEqual({ isHandled: false, value: 'idle', status: 'active' })
      expect(await logWhenIdle(actor)).toEqual([0, 1, 2, 3])
      expect((await actor.getSnapshot())?.can({ type: 'END' })).toBe(true)
      await actor.send({ type: 'END' })
      await completed.passed
      await eventually(() => notes.length >= 3, 'the emitted events')
      expect([notes, values.at(-1)]).toEqual([[1, 2, 3], 'ended'])
      expect(await codeOf(logWhenIdle(actor))).toBe('INVALID_STATE')
    })

    it('waits for a snapshot after its own events, also across a deletion', async () => {
      const hf = await connect()
      const actor = await startErrand(hf, 'reject')
      expect(await logWhenIdle(actor)).toEqual(['DECLINED'])
      await actor.send({ type: 'RUN', mode: 'reject' }, { delay: 30 })
      expect(await logWhenIdle(actor)).toEqual(['DECLINED', 'DECLINED'])
      const earlierWait = codeOf(durableActor(hf, errand, 'k').waitFor(() => false))
      await actor.delete()
      await actor.start(['new'])
      expect([await logWhenIdle(actor), await earlierWait]).toEqual([['new'], 'INVALID_STATE'])
    })
  })

  it('ends a wait with a typed error, and rejects invalid arguments', async () => {
    const hf = await harness().connect()
    const actor = durableActor(hf, errand, 'k')
    expect(await codeOf(actor.waitFor(() => true, { timeout: 1 }))).toBe('RESULT_TIMEOUT')
    expect((await rejection(actor.waitFor(() => true, { signal: AbortSignal.timeout(1) }))).name).toBe('TimeoutError')
    const unlimited = { timeout: 'forever', signal: AbortSignal.timeout(1) } as const
    expect((await rejection(actor.waitFor(() => true, unlimited))).name).toBe('TimeoutError')
    expect(await codeOf(actor.send({ type: 'xstate.result' }))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(() => durableActor(Promise.resolve(hf) as never, errand, 'k'))).toBe('INVALID_ARGUMENT')
    expect((await rejection(rehearse(handleMachine(errand), {}))).message).toContain('testMachine')
    const waiting = codeOf(actor.waitFor(() => true))
    await hf.close()
    expect(await waiting).toBe('CLOSED')
  })

  it('warns if a wait has missed its state between two polls', async () => {
    const { logger, withCode } = captureWarnings()
    const [firstRead, resumed] = [gate(), gate()]
    let reads = 0
    const reader = await harness().connect({
      logger,
      wrap(backend) {
        const call = backend.call.bind(backend)
        backend.call = async (type, request) => {
          if (type === 'entity.get' && ++reads > 1) await Promise.all([firstRead.open(), resumed.passed])
          return call(type, request)
        }
        return backend
      },
    })
    const waiting = codeOf(durableActor(reader, errand, 'k').waitFor((snapshot) => snapshot.matches('waiting')))
    await firstRead.passed
    const { hf } = await startWaiting()
    await harness().advance(2 * HOUR)
    await hf.runUntilEmpty({ handlers })
    resumed.open()
    expect([await waiting, withCode('SNAPSHOT_SKIPPED').length]).toEqual(['INVALID_STATE', 1])
  })

  async function startWaiting() {
    const hf = await harness().connect()
    const actor = durableActor(hf, errand, 'k')
    await actor.start()
    await actor.send({ type: 'WAIT' })
    await hf.runUntilEmpty({ handlers })
    return { hf, actor }
  }

  it("orders an event and an overdue timer by the store's clock, even if the sender's clock is ahead", async () => {
    const { hf, actor } = await startWaiting()
    // The ids of a client never go back in time, so one job with a wrong clock also affects the next one.
    const sender = await harness().connect()
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 5 * HOUR)
    const refused = codeOf(sender.enqueue('skew', null, { priority: 0.5 }))
    clock.mockRestore()
    await refused
    const inTime = await durableActor(sender, errand, 'k').send({ type: 'STOP' })
    expect(readUlidTime(inTime.id)).toBeGreaterThan(harness().now() + 4 * HOUR)
    await actor.send({ type: 'WAIT' })
    await harness().advance(2 * HOUR)
    await hf.runUntilEmpty({ handlers })
    await harness().advance(2 * HOUR)
    const late = await actor.send({ type: 'STOP' })
    await hf.runUntilEmpty({ handlers })
    expect([(await inTime.result()).value, (await late.result()).value]).toEqual(['idle', 'ended'])
  })

  if (!capabilities.transactionalEnqueue) return

  it('starts and sends only if the transaction commits', async () => {
    const hf = await harness().connect()
    const actor = durableActor(hf, errand, 'k')
    const send = async (type: string) =>
      harness().store.transact?.(async (tx) => {
        await actor.startTx(tx, [type])
        await actor.sendTx(tx, { type, note: 1 })
      })
    expect(await codeOf(send('xstate.timer'))).toBe('INVALID_ARGUMENT')
    await send('NOTE')
    await hf.runUntilEmpty({ handlers })
    expect(await logWhenIdle(actor)).toEqual(['NOTE', 1])
  })
}
