/** Tests workers with two versions of an entity that run side by side. */
import { defineEntity, defineJob, type Handler, type Holdfast, handle, handleEntity } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { describe, expect, it } from 'vitest'
import { createMachine } from 'xstate'
import { eventually, gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const inVersion = (version: number) => defineEntity('counter', { initial: () => 0, version })
const handlerOf = (version: number) => handleEntity(inVersion(version), { read: () => version })

export function entityVersionsSuite({ harness }: SuiteContext): void {
  /** Returns the delays of the worker's releases, once the store has applied them. */
  async function startOldWorker(handler: Handler = handlerOf(1)): Promise<readonly (number | undefined)[]> {
    const delays: (number | undefined)[] = []
    const hf = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          call: async (type, request) => {
            const reply = await backend.call(type, request)
            if ('acks' in request)
              for (const ack of request.acks) if (ack.kind === 'release' && ack.started) delays.push(ack.delayMs)
            return reply
          },
        }),
    })
    await harness().worker(hf, { handlers: [handler, handle(defineJob('other'), () => 'done')] })
    return delays
  }

  /** Starts a worker whose only slot stays in use until the returned gate opens. */
  async function startBusyWorker(hf: Holdfast, handler: Handler): Promise<ReturnType<typeof gate>> {
    const [started, finish] = [gate(), gate()]
    const busy = handle(defineJob('busy'), () => {
      started.open()
      return finish.passed
    })
    await harness().worker(hf, { handlers: [handler, busy], concurrency: 1 })
    await hf.enqueue('busy', null)
    await started.passed
    await eventually(async () => (await hf.workers()).length === 1, 'the heartbeat')
    return finish
  }

  it.each([
    ['an event', { on: { PING: { actions: () => null } } }],
    ['an after', { after: { 86400000: {} } }],
    ['an invoke', { invoke: { src: createMachine({}) } }],
  ])('a machine that lacks %s hands the message to a live worker of the same version', async (_part, config) => {
    const hf = await harness().connect()
    const next = defineMachine('order', createMachine(config))
    const actor = durableActor(hf, next, 'k')
    await actor.start()
    await hf.runUntilEmpty({ handlers: [handleMachine(next)] })
    const finish = await startBusyWorker(hf, handleMachine(next))
    const delays = await startOldWorker(handleMachine(defineMachine('order', createMachine({}))))
    const job = await actor.send({ type: 'PING' })
    await eventually(() => delays.length > 0, 'the release')
    finish.open()
    await job.result()
    expect([...new Set(delays)]).toEqual([0])
  })

  describe('a worker with an older version of an entity', () => {
    it('leaves a message ready for a busy worker that matches, and runs its other jobs', async () => {
      const hf = await harness().connect()
      const finish = await startBusyWorker(hf, handlerOf(2))
      const delays = await startOldWorker()
      const job = await hf.entity(inVersion(2), 'k').send('read', null)
      await eventually(() => delays.length > 0, 'the release')
      expect(await (await hf.enqueue('other', null)).result()).toBe('done')
      finish.open()
      expect([await job.result(), [...new Set(delays)]]).toEqual([2, [0]])
    })

    it('keeps serving its own version if no worker matches', async () => {
      const hf = await harness().connect()
      const delays = await startOldWorker()
      await hf.entity(inVersion(2), 'new').send('read', null)
      await eventually(() => delays.length > 0, 'the release')
      expect(await (await hf.entity(inVersion(1), 'old').send('read', null)).result()).toBe(1)
      expect(delays[0]).toBe(1_000)
    })
  })
}
