/** Tests how progress and log lines are buffered, written and retried. Runs in virtual time. */

import { defineJob, HoldfastError, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { JobUpdate, Request } from '#dist/src/backends/protocol/index.js'
import type { JobContext } from '#dist/src/definitions/job-context.js'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: O5, O6.

const task = defineJob<string, unknown>('task')

interface Written {
  readonly at: number
  readonly via: 'note' | 'turn'
  readonly update: JobUpdate
}

/** Wraps a store to record job updates. An update fails while `fails` returns an error. */
function watched(fails: () => HoldfastError | null = () => null) {
  const written: Written[] = []
  const virtual: VirtualClient = virtualClient((store) => ({
    call: async (type, request) => {
      if (type === 'job.update') {
        const { updates } = request as Request<'job.update'>
        written.push(...updates.map((update) => ({ at: virtual.world.time, via: 'note' as const, update })))
        const error = fails()
        if (error !== null) throw error
      }
      if (type === 'job.ackAndClaim') {
        const { acks } = request as Request<'job.ackAndClaim'>
        for (const { update } of acks)
          if (update !== undefined) written.push({ at: virtual.world.time, via: 'turn', update })
      }
      return store.call(type, request)
    },
  }))
  const wait = (ms: number): Promise<void> => new Promise((resolve) => void virtual.process.set(resolve, ms))
  return { ...virtual, written, wait }
}

/** Runs one job with `run` as its handler. */
async function ran(virtual: ReturnType<typeof watched>, run: (ctx: JobContext) => unknown) {
  const { world, client } = virtual
  await client.worker({
    handlers: [handle(task, (_, ctx) => run(ctx))],
    retry: { kind: 'fixed', attempts: 1, baseMs: 0, capMs: 0, jitter: 0 },
  })
  const job = await client.enqueue(task, 'x')
  const settled = job.result().catch((error: unknown) => error)
  await settledAt(world, settled)
  return { id: job.id, outcome: await settled }
}

const unavailable = (): HoldfastError =>
  new HoldfastError('STORE_UNAVAILABLE', 'away', { details: { outcome: 'notDone' } })

describe('job updates', () => {
  it('are written at most once per 250 ms, with the latest progress and the new log lines', async () => {
    const virtual = watched()
    const { id } = await ran(virtual, async (ctx) => {
      for (let step = 0; step < 100; step += 1) {
        void ctx.progress(step)
        ctx.log.info(`step ${step}`)
        await virtual.wait(10)
      }
    })
    const times = virtual.written.filter(({ via }) => via === 'note').map(({ at }) => at)
    expect(times.length).toBeGreaterThanOrEqual(4)
    times.slice(1).forEach((at, index) => {
      expect(at - (times[index] ?? 0)).toBeGreaterThanOrEqual(125)
    })
    expect(times.length).toBeLessThanOrEqual(9)
    expect(virtual.written.at(-1)).toMatchObject({ via: 'turn', update: { progress: '99' } })
    expect((await virtual.client.logs(id, { limit: 500 })).map(({ msg }) => msg)).toEqual(
      Array.from({ length: 100 }, (_, step) => `step ${step}`),
    )
  })

  it('cost a short attempt no extra call unless they are awaited', async () => {
    const virtual = watched()
    const { id } = await ran(virtual, async (ctx) => {
      ctx.log.info('begins')
      await virtual.wait(100)
      ctx.log.info('ends')
    })
    expect(virtual.written.map(({ via }) => via)).toEqual(['turn'])
    expect(await virtual.client.logs(id)).toHaveLength(2)
  })

  it('send no more log lines than the job retains, however fast it logs', async () => {
    const virtual = watched()
    const { id } = await ran(virtual, (ctx) => {
      for (let line = 0; line < 50_000; line += 1) ctx.log.info(`line ${line}`)
    })
    expect(virtual.written.map(({ update }) => update.lines.length)).toEqual([100])
    expect((await virtual.client.logs(id)).at(-1)?.msg).toBe('line 49999')
  })

  it('are retried after a failure, and each log line is stored once', async () => {
    let failures = 0
    const virtual = watched(() => (failures++ < 40 ? unavailable() : null))
    const { id } = await ran(virtual, async (ctx) => {
      for (let step = 0; step < 60; step += 1) {
        ctx.log.info(`step ${step}`)
        await virtual.wait(1_000)
      }
    })
    expect(failures).toBeGreaterThan(0)
    expect(virtual.warnings.map(({ msg }) => msg)).toContain('progress and log lines of jobs could not be stored')
    expect((await virtual.client.logs(id)).map(({ msg }) => msg)).toEqual(
      Array.from({ length: 60 }, (_, step) => `step ${step}`),
    )
  })

  it('are resent with the ack if still in flight, and are stored once', async () => {
    const virtual = watched(() => unavailable())
    const { id } = await ran(virtual, async (ctx) => {
      ctx.log.info('first')
      void ctx.progress('on its way')
      await virtual.wait(5)
      ctx.log.info('last')
    })
    expect(virtual.written[0]).toMatchObject({ via: 'note', update: { progress: '"on its way"' } })
    expect(virtual.written.at(-1)).toMatchObject({ via: 'turn', update: { progress: '"on its way"' } })
    expect((await virtual.client.logs(id)).map(({ msg }) => msg)).toEqual(['first', 'last'])
    expect((await virtual.client.get(id))?.progress).toBe('on its way')
  })

  it('reject the awaiting caller when the store refuses them, without failing the job', async () => {
    const virtual = watched(() => new HoldfastError('STORE_FULL', 'full', { details: { outcome: 'refused' } }))
    const reported: unknown[] = []
    const { outcome } = await ran(virtual, async (ctx) => {
      reported.push(await ctx.progress(1).catch((error: unknown) => error))
      return 'done'
    })
    expect(reported).toMatchObject([{ code: 'STORE_FULL' }])
    expect(outcome).toBe('done')
  })

  it('are stored when the attempt fails', async () => {
    const virtual = watched()
    const { id } = await ran(virtual, (ctx) => {
      ctx.log.error('about to fail')
      throw new Error('failed')
    })
    expect((await virtual.client.logs(id)).map(({ msg }) => msg)).toEqual(['about to fail'])
  })
})
