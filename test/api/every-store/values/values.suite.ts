/** Tests that large values go to the blob store, come back unchanged, and are deleted only when they are unused. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { BlobReference, connect, defineEntity, type Holdfast, handle, handleEntity, PermanentError } from 'holdfast'
import { fileBlobs } from 'holdfast/blobs'
import { expect, it } from 'vitest'
import { notes, notesHandler } from '../../../support/entities.ts'
import { codeOf, eventually, rejection } from '../../../support/event.ts'
import { charge, runHooks } from '../../../support/hooks.ts'
import { BlobFolder, GRACE_MS, large, sweep } from '../../../support/suites/blobs/blob-folder.ts'
import { echo, keyed, storeEveryKind, task } from '../../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const echoing = handle(echo, (input) => input)

async function readValues(hf: Holdfast): Promise<string> {
  const ids = (await hf.list({ limit: 100 })).jobs.map(({ id }) => id).sort()
  const read = async (id: string) => {
    const { input, output, progress } = (await hf.get(id)) ?? {}
    return [input, output, progress, await hf.steps(id), await hf.liveOutput(id).catch(({ code }) => code)]
  }
  const scheduled = (await hf.schedules()).map(({ input }) => input)
  return JSON.stringify([await Promise.all(ids.map(read)), scheduled, await hf.stream('events').read()])
}

export function valuesSuite({ capabilities, harness }: SuiteContext): void {
  it('keeps every kind of value out of the store, and through maintenance', async () => {
    const { blobs } = new BlobFolder()
    const hf = await harness().connect({ blobs, topics: { orders: { partitions: 2 } } })
    await storeEveryKind(hf, null, large(''))
    await hf.enqueue(task, large('ordered'), { topic: 'orders', key: 'key' })
    const before = await readValues(hf)
    expect(before).not.toContain('[blob of')
    expect(await readValues(await harness().connect())).not.toContain(large(''))
    await sweep(harness(), await harness().connect({ blobs }))
    expect(await readValues(hf)).toBe(before)
    expect(JSON.stringify(await hf.queues())).not.toContain('blob')
  })

  it('encrypts blobs, and moves them to a new key', async () => {
    const folder = new BlobFolder()
    const { blobs } = folder
    const old = await harness().connect({ blobs, ...keyed(1) })
    await storeEveryKind(old, capabilities.transactionalEnqueue ? harness().store : null, large(''))
    expect(folder.files().filter((file) => readFileSync(file).includes('secret:'))).toEqual([])
    const before = await readValues(old)
    const { remaining, unreadable } = await (await harness().connect(keyed(1, 2))).reencrypt('k1')
    expect([remaining > 20, unreadable.length]).toEqual([true, 20])
    const rotated = await (await harness().connect({ blobs, ...keyed(1, 2) })).reencrypt('k1')
    expect(rotated).toEqual({ reencrypted: remaining, remaining: 0, unreadable: [] })
    const hf = await harness().connect({ blobs, ...keyed(2) })
    await sweep(harness(), hf)
    expect(folder.files()).toHaveLength(remaining)
    expect(await readValues(hf)).toBe(before)
  })

  it('delivers large values to watchers and consumers', async () => {
    const hf = await harness().connect({ blobs: new BlobFolder().blobs })
    const job = await hf.enqueue(task, null)
    const reporting = handle(task, (_, ctx) => Promise.all([ctx.progress(large('p')), ctx.emit(large('o'))]))
    await hf.runUntilEmpty({ handlers: [reporting] })
    const seen: unknown[] = []
    for await (const value of job.progress()) seen.push(value)
    for await (const value of job.watch()) seen.push(value)
    await hf.stream('events').consume('group', (events) => void seen.push(...events.map(({ value }) => value)))
    await Promise.all([large('e'), 'small'].map((value) => hf.stream('events').publish('happened', value)))
    await eventually(() => seen.length === 4, 'the events')
    expect(seen).toMatchObject([large('p'), { value: large('o') }, large('e'), 'small'])
  })

  it('shows the size and key to a client without the blob store, which can replay the job but not run it', async () => {
    const folder = new BlobFolder()
    const [hf, plain] = [await harness().connect({ blobs: folder.blobs }), await harness().connect()]
    const { id } = await hf.enqueue(echo, large('a'))
    const input = (await plain.get(id))?.input as BlobReference
    expect(input).toBeInstanceOf(BlobReference)
    expect([input.bytes, `${folder.path}/${input.key}`]).toEqual([2_002, ...folder.files()])
    expect(await codeOf(plain.enqueue(echo, input))).toBe('INVALID_PAYLOAD')
    await plain.runUntilEmpty({ handlers: [echoing] })
    expect(await plain.cancel(id)).toBe('cancelled')
    const replay = await plain.replay(id)
    await plain.remove(id)
    await sweep(harness(), hf)
    await hf.runUntilEmpty({ handlers: [echoing] })
    expect([await hf.result(replay.id), await codeOf(replay.result())]).toEqual([large('a'), 'VALUE_UNREADABLE'])
  })

  it.each([
    ['is missing', (file: string) => rmSync(file)],
    ['was modified', (file: string) => writeFileSync(file, JSON.stringify(large('b')))],
  ])('reports a blob that %s, and keeps its job', async (problem, damage) => {
    const folder = new BlobFolder()
    const hf = await harness().connect({ blobs: folder.blobs })
    const done = await hf.enqueue(echo, large('a'))
    await hf.runUntilEmpty({ handlers: [echoing] })
    const { id } = await hf.enqueue(echo, large('a'))
    for (const file of folder.files()) damage(file)
    const message = expect.stringContaining(problem)
    expect(await rejection(done.result())).toMatchObject({ code: 'VALUE_UNREADABLE', message })
    await hf.runUntilEmpty({ handlers: [echoing] })
    expect(await hf.get(id)).toMatchObject({ state: 'scheduled', input: { reason: message } })
  })

  it('counts grace from the end of the last use, and spares other namespaces and stores', async () => {
    const folder = new BlobFolder()
    const { blobs } = folder
    const hf = await harness().connect({ blobs })
    const otherStore = await connect('memory:', { blobs, namespace: hf.namespace })
    for (const other of [otherStore, await harness().connect({ blobs, namespace: 'other' })])
      await other.enqueue(echo, large('b'))
    await otherStore.close()
    const foreign = folder.files()
    const { id } = await hf.enqueue(echo, large('a'))
    await sweep(harness(), hf)
    await hf.remove(id)
    await sweep(harness(), hf, 1)
    await harness().advance(GRACE_MS / 2)
    await hf.maintain()
    expect(folder.files()).toHaveLength(3)
    await sweep(harness(), await harness().connect({ blobs }), 1)
    expect(folder.files()).toEqual(foreign)
  })

  it('uses the longest grace of any client, also of one that never sweeps', async () => {
    const folder = new BlobFolder()
    const hf = await harness().connect({ blobs: folder.blobs })
    const producer = await harness().connect({ blobs: { ...folder.blobs, grace: 5 * GRACE_MS } })
    await hf.remove((await producer.enqueue(echo, large('a'))).id)
    await sweep(harness(), hf, 4)
    expect(folder.files()).toHaveLength(1)
    await producer.close()
    await sweep(harness(), hf, 1)
    expect(folder.files()).toEqual([])
  })

  it('deletes the other blobs if one blob and the records of sweeps cannot be deleted', async () => {
    const folder = new BlobFolder()
    let locked: string | undefined
    async function remove(key: string): Promise<void> {
      if (key.includes('/values/')) locked ??= key
      if (key === locked || key.includes('/sweeps/')) throw new Error('access denied')
      await folder.blobs.delete(key)
    }
    const hf = await harness().connect({ blobs: { ...folder.blobs, delete: remove } })
    await Promise.all(Array.from({ length: 20 }, async () => hf.remove((await hf.enqueue(echo, large('a'))).id)))
    await sweep(harness(), hf)
    expect(folder.files()).toEqual([`${folder.path}/${locked}`])
  })

  it('uploads the state of an entity only if it, or the encryption key, has changed', async () => {
    const folder = new BlobFolder()
    const image = defineEntity('image', {
      initial: () => ({ pixels: new Uint8Array(2_000), mask: Buffer.alloc(2_000) }),
    })
    const handler = handleEntity(image, {
      read: (_, { state }) => [state.pixels[0], state.mask[0]],
      paint: (_, { state }) => void state.pixels.fill(1),
      cover: (_, { state }) => void state.mask.fill(2),
    })
    async function send(options: object, ...types: string[]): Promise<unknown> {
      const hf = await harness().connect({ blobs: folder.blobs, ...options })
      const jobs = await Promise.all(types.map((type) => hf.entity(image, 'k').send(type, null)))
      await hf.runUntilEmpty({ handlers: [handler] })
      await hf.maintain()
      return [await jobs.at(-1)?.result(), folder.files().length]
    }
    expect(await send({}, 'read', 'read', 'paint', 'cover', 'read')).toEqual([[1, 2], 3])
    expect(await send(keyed(1), 'read', 'read')).toEqual([[1, 2], 4])
    expect(await send(keyed(1, 2), 'read', 'read')).toEqual([[1, 2], 5])
  })

  it('deletes the blobs of an erased entity', async () => {
    const folder = new BlobFolder()
    const hf = await harness().connect({ blobs: folder.blobs })
    const ref = hf.entity(notes, 'k')
    await Promise.all([large('a'), 'b'].map((text) => ref.send('add', text)))
    await hf.runUntilEmpty({ handlers: [notesHandler] })
    await sweep(harness(), hf)
    const watch = ref.watch()
    for (const state of [await ref.state(), (await watch.next()).value]) expect(state).toEqual([large('a'), 'b'])
    await watch.return()
    await ref.delete({ erase: true })
    await hf.runUntilEmpty({ handlers: [notesHandler] })
    await sweep(harness(), hf)
    expect(folder.files()).toEqual([])
  })

  it('passes a large input to the hook of a job that is removed or not retained', async () => {
    const hf = await harness().connect({ blobs: new BlobFolder().blobs, keepDead: 0 })
    await hf.enqueue(charge, large('a'))
    await hf.runUntilEmpty({ handlers: [handle(charge, () => Promise.reject(new PermanentError('declined')))] })
    const { id } = await hf.enqueue(charge, large('a'))
    await hf.cancel(id)
    await hf.remove(id)
    await sweep(harness(), hf)
    expect((await runHooks(hf)).map(({ input }) => input)).toEqual([large('a'), large('a')])
  })

  it('rejects invalid options', async () => {
    expect(() => fileBlobs('blobs', { grace: 0 })).toThrow('fileBlobs.grace')
    expect(() => fileBlobs('blobs', { above: 1 })).toThrow('fileBlobs.above')
    expect(await codeOf(new BlobFolder().blobs.get('a.b'))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(connect('memory:', { blobs: 'blobs' as never }))).toBe('INVALID_ARGUMENT')
  })
}
