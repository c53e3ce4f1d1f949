/** The blobs and the unfinished work of `blob-scene.mjs` read the same, and the work continues. */
import { utimesSync } from 'node:fs'
import { join } from 'node:path'
import * as holdfast from 'holdfast'
import { fileBlobs } from 'holdfast/blobs'
import { encryption } from 'holdfast/encryption'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { blobApp, connectBoth, large, NAMESPACE, readBlobs } from '../../../released/blob-app.mjs'
import { ServerFolder } from '../../../support/servers/server-process.ts'
import { silent } from '../../../support/silent.ts'
import { sceneSuite } from './fixture.ts'
import type { ReleasedStore } from './store.ts'

type Name = `${'plain' | 'encrypted'} ${'suspended' | 'queued'}` | 'declined' | 'blocked' | 'erased' | 'asking'

interface Saved {
  readonly ids: Record<Name, string>
  readonly read: object
  readonly files: readonly { readonly key: string; readonly bytes: Buffer }[]
  readonly writtenAt: Date
}

export const describeBlobs = sceneSuite<Saved>('blobs', (fixture, { ids, read, files, writtenAt }) => {
  const effects: string[] = []
  const app = blobApp(holdfast, effects)
  let folder: ServerFolder
  let store: ReleasedStore
  let plain: holdfast.Holdfast
  let hf: holdfast.Holdfast

  beforeAll(async () => {
    folder = await ServerFolder.make('blobs')
    for (const { key, bytes } of files) {
      await fileBlobs(folder.path).put(key, bytes)
      utimesSync(join(folder.path, key), writtenAt, writtenAt)
    }
    store = await fixture.move(NAMESPACE)
    ;[plain, hf] = await connectBoth({ ...holdfast, fileBlobs, encryption }, store.url, folder.path, {
      logger: silent,
    })
  })
  afterAll(async () => {
    await Promise.all([plain?.close(), hf?.close()])
    await folder?.remove()
  })

  const work = (...queues: string[]) => hf.runUntilEmpty({ handlers: app.handlers, queues })
  const resultOf = (id: string) => hf.result(id, { timeout: 0 })

  test('values, errors and logs read the same as in that release', async () => {
    expect(await readBlobs(hf, app, ids)).toMatchObject(read)
  })

  test.each(['plain', 'encrypted'] as const)('jobs with %s blobs continue after maintenance', async (queue) => {
    await plain.maintain()
    const id = ids[`${queue} suspended`]
    expect((await hf.list({ label: `${queue} edit` })).jobs).toMatchObject([{ id }])
    await hf.signal(id, 'go', null)
    await work(queue)
    expect(await resultOf(id)).toEqual(['input', 'draft', 'note'].map(large))
    expect(await resultOf(ids[`${queue} queued`])).toBe(large('queued'))
    expect(effects).toEqual([])
  })

  test('a dead letter blocks its sequence until it is removed', async () => {
    await work('ledger')
    expect(await hf.get(ids.blocked)).toMatchObject({ state: 'waiting' })
    await hf.remove(ids.declined)
    await work('ledger')
    expect(await resultOf(ids.blocked)).toBe('blocked')
  })

  test('a repeating timer fires once for its missed ticks, and stays set', async () => {
    await work('albums')
    expect(await hf.entity(app.album, 'daily').state()).toEqual(['tick'])
    expect((await hf.list({ queue: 'albums', state: 'scheduled' })).jobs).toHaveLength(1)
  })

  test('a pending question and a pending erasure finish, and the store is consistent', async () => {
    await work('albums', 'questions')
    expect(await resultOf(ids.asking)).toBe(1)
    expect(await hf.get(ids.erased)).toBeNull()
    expect(await store.miscounts([NAMESPACE])).toEqual([])
  })
})
