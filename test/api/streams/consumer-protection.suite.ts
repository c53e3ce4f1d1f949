/** Consumers survive handlers that hang, block the event loop or crash the process. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type ConsumerEvents, retry } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { codeOf, eventually, gate } from '../../support/event.ts'
import { isSharedByProcesses, type SuiteContext } from '../../support/suites/harness.ts'

export function consumerProtectionSuite(context: SuiteContext): void {
  const { harness } = context

  async function ordersWith(...values: readonly string[]) {
    const hf = await harness().connect()
    const orders = hf.stream<{ created: string }>('orders')
    await orders.publishMany(values.map((value) => ({ type: 'created', value })))
    return { hf, orders }
  }

  describe('consumer protection', () => {
    it('aborts a handler at its timeout, retries it, and then applies the poison policy', async () => {
      const { hf, orders } = await ordersWith('hang', 'late', 'fine')
      const signals: AbortSignal[] = []
      const skipped: ConsumerEvents['skipped'][0][] = []
      const consumer = await orders.consume(
        'billing',
        ([event], { signal }) => {
          signals.push(signal)
          if (event?.value === 'fine') return undefined
          return new Promise((resolve) => event?.value === 'late' && signal.addEventListener('abort', resolve))
        },
        // On a busy machine, even the handler that returns at once can exceed a short timeout.
        { timeout: 500, killGrace: 10, retry: retry.immediate(2), onPoison: 'skip', poll: 50 },
      )
      consumer.on('skipped', (event) => skipped.push(event))
      await eventually(async (see) => see(await orders.lag('billing')) === 0, 'all events')
      expect(signals.map(({ reason }) => reason?.code)).toEqual(['TIMEOUT', 'TIMEOUT', 'TIMEOUT', 'TIMEOUT', undefined])
      expect(skipped).toMatchObject([1, 2].map((offset) => ({ offset, failure: { code: 'TIMEOUT' } })))
      expect(await hf.get(skipped[0]?.jobId ?? '')).toMatchObject({ state: 'dlq', timeoutMs: 500 })
    })

    it('ends a loop when its signal aborts, and acknowledges the event that the body finished', async () => {
      const { orders } = await ordersWith('a', 'b', 'c')
      const seen: string[] = []
      const inBody = new AbortController()
      const loop = orders.each('billing', { signal: inBody.signal })
      for await (const { value } of loop) {
        const { signal } = loop
        if (value === 'b') inBody.abort()
        seen.push(`${value} ${signal.aborted}`)
      }
      expect(seen).toEqual(['a false', 'b true'])
      expect(await orders.groups()).toMatchObject([{ lag: 1, partitions: [{ consumer: null }] }])

      const whileIdle = new AbortController()
      const idle = orders.each('billing', { signal: whileIdle.signal })
      await idle.next()
      const waiting = idle.next()
      await eventually(async (see) => see(await orders.lag('billing')) === 0, 'the acknowledgement')
      whileIdle.abort()
      expect(await waiting).toMatchObject({ done: true })
      expect(await orders.each('unused', { signal: AbortSignal.abort() }).next()).toMatchObject({ done: true })
      expect(await orders.groups()).toMatchObject([{ group: 'billing', partitions: [{ consumer: null }] }])
    })

    it('fires the signal of a loop that loses its partition, and gives the next event a new signal', async () => {
      const { orders } = await ordersWith('a', 'b')
      const loop = orders.each('billing', { lease: 300, poll: 50 })
      await loop.next()
      const aborted = gate<unknown>()
      loop.signal.addEventListener('abort', () => aborted.open(loop.signal.reason))
      await orders.seek('billing', { partition: 0, offset: 1 })
      expect(await aborted.passed).toMatchObject({ code: 'LEASE_LOST' })
      expect([(await loop.next()).value?.value, loop.signal.aborted]).toEqual(['b', false])
      await loop.return()
    })

    it('rejects invalid options', async () => {
      const { orders } = await ordersWith()
      expect(await codeOf(orders.consume('billing', () => {}, { maxCrashes: 2 }))).toBe('INVALID_ARGUMENT')
      expect(await codeOf(orders.consume('billing', () => {}, { timeout: 'soon' as never }))).toBe('INVALID_DURATION')
      expect(() => orders.each('billing', { signal: {} as never })).toThrow('signal: expected an AbortSignal')
    })

    if (!isSharedByProcesses(context)) return
    const spawn = (options: object) => harness().spawn('streams/risky-consumer.mjs', JSON.stringify(options))

    it('keeps the lease while the event loop is blocked, until maxBlocked has passed', async () => {
      const folder = mkdtempSync(join(tmpdir(), 'holdfast-consumer-'))
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
      const { orders } = await ordersWith()
      const child = spawn({ id: 'blocked', lease: 600, maxBlocked: 1_800, unblockFile: join(folder, 'go') })
      await child.line('ready')
      const publishedAt = performance.now()
      await orders.publish('created', 'block')
      await child.line('handling block')
      await eventually(async () => (await orders.groups())[0]?.partitions[0]?.consumer === null, 'the lease to expire')
      expect(performance.now() - publishedAt).toBeGreaterThan(1_400)
      writeFileSync(join(folder, 'go'), '')
      await eventually(async (see) => see(await orders.lag('billing')) === 0, 'the acknowledgement')
      expect(child.lines).toEqual(['ready', 'handling block'])
    })

    it('dead-letters the event that kills its process, and none of its neighbours in the batch', async () => {
      const { hf, orders } = await ordersWith('a', 'crash', 'b', 'c', 'd', 'e')
      // A consumer that restarts with the same id does not wait for its lease to expire.
      const options = { id: 'shop', batch: 3, onPoison: 'skip', maxBlocked: 0 }
      const batches: string[] = []
      for (let start = 1; start <= 4; start += 1) {
        const child = spawn(options)
        if (start < 4) await child.exited
        else await child.line('handling c,d,e')
        batches.push(child.lines.flatMap((line) => line.split(' ').slice(1)).join(' '))
      }
      expect(batches).toEqual(['a,crash,b', 'a,crash,b', 'a crash', 'b c,d,e'])
      await eventually(async (see) => see(await orders.lag('billing')) === 0, 'the acknowledgements')
      const { jobs } = await hf.list({ queue: 'orders.billing', state: 'dlq' })
      expect(jobs).toHaveLength(1)
      expect(await hf.get(jobs[0]?.id ?? '')).toMatchObject({
        input: { value: 'crash' },
        lastFailure: { code: 'CRASH_LOOP' },
      })
    })
  })
}
