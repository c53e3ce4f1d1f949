/** Tests how `health()` judges a worker: by the results of its own claims, and by whether it is stalled or blocked. */
import { defineJob, HoldfastError, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { settledAt, type VirtualClient, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: W9.

const task = defineJob<unknown>('task')

async function healthOf({ client, world }: VirtualClient) {
  const asked = client.health()
  await settledAt(world, asked)
  return asked
}

const isClaim = (type: string, request: object): boolean =>
  type === 'job.ackAndClaim' && (request as Request<'job.ackAndClaim'>).claims.length > 0

describe('health()', () => {
  it('stays unhealthy while claims fail, even if acks succeed', async () => {
    let isRefusing = false
    const refusing = (store: Backend): Partial<Backend> => ({
      call: (type, request) =>
        isRefusing && isClaim(type, request)
          ? Promise.reject(new HoldfastError('STORE_DENIED', 'no claims', { details: { outcome: 'refused' } }))
          : store.call(type, request),
    })
    const virtual = virtualClient(refusing)
    const ends: (() => void)[] = []
    const held = handle(task, () => new Promise<void>((resolve) => ends.push(resolve)))
    await virtual.client.worker({ handlers: [held], concurrency: 2 })
    await virtual.client.enqueue(task, 1)
    await virtual.world.run(5_000)
    expect(await healthOf(virtual)).toMatchObject({ ok: true, claiming: { each: [{ running: 1, slots: 2 }] } })
    isRefusing = true
    await virtual.world.run(10_000)
    for (const end of ends) end()
    await virtual.world.run(11_000)
    const ill = await healthOf(virtual)
    expect(ill).toMatchObject({ ok: false, store: { ok: true }, claiming: { ok: false } })
    expect(ill.problems[0]).toMatch(
      /^worker \S+: its last \d+ claims failed: no claims \(the last successful claim was \d/,
    )
    isRefusing = false
    await virtual.world.run(15_000)
    expect(await healthOf(virtual)).toMatchObject({ ok: true, problems: [] })
  })

  it('reports an unanswered claim within the call deadline', async () => {
    let isSilent = false
    const virtual = virtualClient(
      (store) => ({
        call: (type, request) =>
          isSilent && isClaim(type, request) ? new Promise(() => {}) : store.call(type, request),
      }),
      { callDeadline: 3_000 },
    )
    await virtual.client.worker({ handlers: [handle(task, () => {})] })
    await virtual.world.run(5_000)
    isSilent = true
    await virtual.world.run(5_000 + 1_200 + 3_100)
    expect(await healthOf(virtual)).toMatchObject({ ok: false, store: { ok: true }, claiming: { ok: false } })
  })

  it('counts a handler that ignores its signal as a lost slot until it finishes', async () => {
    const virtual = virtualClient(() => ({}))
    const ends: (() => void)[] = []
    const deaf = handle(task, () => new Promise<void>((resolve) => ends.push(resolve)))
    await virtual.client.worker({ handlers: [deaf], concurrency: 1, killGrace: 100 })
    await virtual.client.enqueue(task, 1, { timeout: 1_000, maxAttempts: 1 })
    await virtual.world.run(5_000)
    expect(await healthOf(virtual)).toMatchObject({
      ok: true,
      claiming: { lostSlots: 1, each: [{ lostSlots: 1, running: 0 }] },
    })
    for (const end of ends) end()
    await virtual.world.run(6_000)
    expect(await healthOf(virtual)).toMatchObject({ ok: true, claiming: { each: [{ lostSlots: 0 }] } })
  })

  it('rejects invalid options', async () => {
    const { client } = virtualClient(() => ({}))
    for (const options of [null, { right: true }, { rights: 'yes' }])
      await expect(client.health(options as never)).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' })
    await client.close()
  })

  it('resolves even when the client is closed', async () => {
    const virtual = virtualClient(() => ({}))
    await virtual.client.close()
    expect(await virtual.client.health()).toMatchObject({ ok: false, problems: [expect.stringMatching(/closed/)] })
  })
})

describe("the store's clock", () => {
  it.each([
    [3_000, 3_000],
    [-3_000, -3_000],
    [0.3, 0],
    [-0.3, 0],
  ])('reports an offset of %s ms as %s ms ahead', async (offMs, reported) => {
    const { world, process, client } = virtualClient((store) => ({
      call: async (type, request) => {
        const reply = await store.call(type, request)
        return type === 'store.health' ? { ...reply, nowMs: process.now() + offMs } : reply
      },
    }))
    const health = client.health()
    await settledAt(world, health)
    // `toBe` distinguishes 0 from -0, which does not survive JSON.
    expect((await health).store.clockAheadMs).toBe(reported)
    const closed = client.close()
    await settledAt(world, closed)
  })
})

describe('health().warnings', () => {
  const inspectedAs = (inspect: () => Promise<object>): VirtualClient =>
    virtualClient((store) => ({
      call: async (type, request) => ({
        ...(await store.call(type, request)),
        ...('inspect' in request && { condition: await inspect() }),
      }),
    }))

  it.each([
    ['memory', 10e9, 100e9, []],
    ['memory', 9e9, 100e9, ['store_nearly_full']],
    ['disk', 9e9, 100e9, []],
    ['disk', 0.9e9, 100e9, ['store_nearly_full']],
    ['disk', 0.5e9, 1e9, []],
    ['disk', 0, 1e9, ['store_full']],
    ['disk', 0, 0, []],
  ])('judges %s with %d of %d bytes free', async (resource, freeBytes, totalBytes, kinds) => {
    const health = await healthOf(
      inspectedAs(async () => ({ space: [{ name: 'it', resource, freeBytes, totalBytes }] })),
    )
    expect([health.ok, health.warnings.map(({ kind }) => kind)]).toEqual([true, kinds])
  })

  it('gives up an inspection after a second, and stays ready', async () => {
    const virtual = inspectedAs(() => new Promise(() => {}))
    const health = virtual.client.health()
    expect(await settledAt(virtual.world, health)).toBeLessThanOrEqual(1_000)
    expect(await health).toMatchObject({ ok: true, warnings: [{ kind: 'store_unchecked' }] })
  })

  it('reports a rejected write for one minute', async () => {
    const full = new HoldfastError('STORE_FULL', 'over quota', { details: { outcome: 'notDone' } })
    const virtual = virtualClient((store) => ({
      call: (type, request) => (type === 'job.enqueue' ? Promise.reject(full) : store.call(type, request)),
    }))
    const warningsAfter = async (ms: number) => {
      await settledAt(virtual.world, new Promise<void>((resolve) => virtual.process.set(resolve, ms)))
      return (await healthOf(virtual)).warnings
    }
    await settledAt(virtual.world, virtual.client.enqueue(task, 1))
    expect(await warningsAfter(59_000)).toMatchObject([
      { kind: 'store_full', text: 'a write failed 59 s ago: over quota' },
    ])
    expect(await warningsAfter(2_000)).toEqual([])
  })
})
