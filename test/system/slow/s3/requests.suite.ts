/** Tests the requests of `s3Blobs` with the real AWS SDK. */
import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'
import { PutObjectCommand } from '@aws-sdk/client-s3'
import type { BlobStore } from 'holdfast/blobs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { blobStoreContract, bytesOf, isSame, keysOf } from '../../../support/blobs/contract.suite.ts'
import { eventually } from '../../../support/event.ts'
import { BUCKET } from '../../../support/servers/s3-server.ts'
import { clientOf, openBucket, prefix, proxy } from './bucket.ts'

const bytes = bytesOf(600_000)
const CALLS = Object.entries<(blobs: BlobStore, signal?: AbortSignal) => Promise<unknown>>({
  put: (blobs, signal) => blobs.put('a/b', bytes, signal),
  get: (blobs, signal) => blobs.get('a/b', signal),
  delete: (blobs, signal) => blobs.delete('a/b', signal),
  list: (blobs, signal) => keysOf(blobs, 'a/', signal),
})

describe('the blob store contract, with 7 keys per page', () => {
  blobStoreContract(() => {
    const client = clientOf()
    client.middlewareStack.add((next) => (call) => next({ ...call, input: { ...call.input, MaxKeys: 7 } }))
    return openBucket({ client })
  })
})

describe('s3Blobs', () => {
  it.each([{ client: {} }, { bucket: '' }, { prefix: '../a' }, { prefix: 1 }, { above: 1 }, { region: 'a' }])(
    'rejects %j',
    (options) => expect(() => openBucket(options as never)).toThrow(`s3Blobs.${Object.keys(options)[0]}`),
  )

  it('stores blobs under the prefix, and does not list folder markers or foreign names', async () => {
    await openBucket({ prefix: `${prefix}/` }).put('a/b', bytes)
    for (const name of ['folder/', 'photo.jpg'])
      await clientOf().send(new PutObjectCommand({ Bucket: BUCKET, Key: `${prefix}/a/${name}`, Body: Buffer.alloc(0) }))
    expect(await keysOf(openBucket(), 'a/')).toEqual(['a/b'])
    expect(await keysOf(openBucket({ prefix: '' }), `${prefix}/`)).toEqual([`${prefix}/a/b`])
  })

  it.each(['app.example.com/env=prod', 'a b+c&d/é%20'])('accepts the prefix %s', async (name) => {
    const blobs = openBucket({ prefix: `${prefix}/${name}` })
    await blobs.put('a/b', bytes)
    expect([await keysOf(blobs, 'a/'), isSame(await blobs.get('a/b'), bytes)]).toEqual([['a/b'], true])
    await blobs.delete('a/b')
    expect(await blobs.get('a/b')).toBeNull()
  })

  it('uploads with an older SDK, which leaves requestChecksumCalculation as a string', async () => {
    const real = clientOf()
    const client = { config: { requestChecksumCalculation: 'WHEN_REQUIRED' }, send: real.send.bind(real) }
    await openBucket({ client }).put('a/b', bytes)
    expect(isSame(await openBucket().get('a/b'), bytes)).toBe(true)
  })

  it('does not mistake a missing bucket or permission for a missing blob', async () => {
    await expect(openBucket({ bucket: 'missing' }).get('a/b')).rejects.toMatchObject({ name: 'NoSuchBucket' })
    await expect(openBucket({ client: clientOf('no-read') }).get('a/b')).rejects.toMatchObject({ name: 'AccessDenied' })
  })

  it('resends an upload whose connection breaks, and rejects a partial download', async () => {
    const blobs = openBucket()
    proxy.set({ mode: 'cutAfter', side: 'requests', bytes: 100_000, times: 1 })
    await blobs.put('a/b', bytes)
    expect(proxy.counters.cut).toBeGreaterThan(0)
    proxy.set({ mode: 'cutAfter', side: 'replies', bytes: 100_000 })
    await expect(blobs.get('a/b')).rejects.toMatchObject({ code: 'ECONNRESET' })
    proxy.set('pass')
    expect(isSame(await blobs.get('a/b'), bytes)).toBe(true)
  })

  it.each(CALLS)('aborts a %s that gets no reply, and closes its socket', async (_, call) => {
    proxy.set('dropRequests')
    const controller = new AbortController()
    const pending = call(openBucket(), controller.signal)
    await eventually(() => proxy.counters.droppedRequests > 0, 'the request')
    controller.abort()
    await expect(pending).rejects.toMatchObject({ name: 'AbortError' })
    await eventually((see) => see(proxy.connections) === 0, 'the socket closes')
  })
})

describe('s3Blobs with replies that SeaweedFS cannot be made to send', () => {
  type Reply = (response: ServerResponse) => unknown
  const succeed: Reply = (response) => response.end()
  const fail = (status: number, code: string) => (response: ServerResponse) =>
    response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`)

  /** Answers each request with the next reply, and returns the requests. */
  async function answer(...replies: Reply[]) {
    const requests: { url?: string; headers: Record<string, unknown>; body: Buffer }[] = []
    const server = createServer(async (request, response) => {
      requests.push({ url: request.url, headers: request.headers, body: await buffer(request) })
      replies.shift()?.(response)
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    proxy.retarget(server.address() as AddressInfo)
    return requests
  }

  it('resends the whole body after SlowDown', async () => {
    const requests = await answer(fail(503, 'SlowDown'), succeed)
    await openBucket().put('a/b', bytes)
    expect(requests.map(({ body }) => body.equals(bytes))).toEqual([true, true])
  })

  it.each(['WHEN_SUPPORTED', 'WHEN_REQUIRED'] as const)(
    'sends the checksums that the SDK would with %s, without hashing the body in one call',
    async (requestChecksumCalculation) => {
      const requests = await answer(succeed, succeed)
      const client = clientOf('app', { requestChecksumCalculation })
      const update = vi.spyOn(client.config.sha256.prototype, 'update')
      onTestFinished(() => update.mockRestore())
      const hashedBody = () => update.mock.calls.some(([data]) => (data as Uint8Array).length === bytes.length)
      await openBucket({ client }).put('a/b', bytes)
      expect(hashedBody()).toBe(false)
      await client.send(new PutObjectCommand({ Bucket: BUCKET, Key: 'a/b', Body: bytes }))
      expect(hashedBody()).toBe(true)
      const [ours, theirs] = requests.map(({ headers }) => headers)
      for (const name of ['x-amz-content-sha256', 'x-amz-checksum-crc32']) expect(ours?.[name]).toBe(theirs?.[name])
      // The SDK adds this header when it computes the CRC itself.
      expect(ours).not.toHaveProperty('x-amz-sdk-checksum-algorithm')
    },
  )

  it('treats the 404 of a gateway as an outage, and NoSuchKey as a successful delete', async () => {
    await answer((response) => response.writeHead(404).end(), fail(404, 'NoSuchKey'))
    await expect(openBucket().get('a/b')).rejects.toMatchObject({ name: 'NotFound' })
    await expect(openBucket().delete('a/b')).resolves.toBeUndefined()
  })

  it('continues a listing after an empty page', async () => {
    const pages = [
      '<IsTruncated>true</IsTruncated><NextContinuationToken>next</NextContinuationToken>',
      `<Contents><Key>${prefix}/a/b</Key><LastModified>2026-01-01T00:00:00.000Z</LastModified></Contents>`,
    ].map((page) => (response: ServerResponse) => response.end(`<ListBucketResult>${page}</ListBucketResult>`))
    const requests = await answer(...pages)
    expect(await keysOf(openBucket(), 'a/')).toEqual(['a/b'])
    expect(requests[1]?.url).toContain('continuation-token=next')
  })

  it('reads a body without a length', async () => {
    await answer((response) => response.writeHead(200, { 'transfer-encoding': 'chunked' }).end(bytes))
    expect(isSame(await openBucket().get('a/b'), bytes)).toBe(true)
  })

  it('aborts a download that stalls in the body, and closes its socket', async () => {
    const headers = { 'content-length': 100, 'x-amz-checksum-crc32': 'AAAAAA==' }
    await answer((response) => response.writeHead(200, headers).write('part'))
    const [client, controller] = [clientOf(), new AbortController()]
    client.middlewareStack.add((next) => (call) => next(call).finally(() => setImmediate(() => controller.abort())))
    await expect(openBucket({ client }).get('a/b', controller.signal)).rejects.toMatchObject({ name: 'AbortError' })
    await eventually((see) => see(proxy.connections) === 0, 'the socket closes')
  })
})
