/** Runs jobs and `doctor` with a bucket as the blob store. */
import { type ConnectOptions, connect, defineJob, handle, retry } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { checkBlobs } from '#dist/src/cli/doctor/blobs.js'
import { bytesOf, isSame, keysOf } from '../../../support/blobs/contract.suite.ts'
import { retryUntil } from '../../../support/event.ts'
import { checkedHealth } from '../../../support/health.ts'
import { silent } from '../../../support/silent.ts'
import { keyed } from '../../../support/suites/codec/workload.ts'
import { clientOf, openBucket, proxy } from './bucket.ts'

const photo = bytesOf(400_000)
/** With one attempt, an outage that used an attempt would dead-letter the job. */
const copy = defineJob<Uint8Array, Uint8Array>('copy', { retry: retry.exponential({ attempts: 1 }) })
const echo = handle(copy, (input) => input)

async function open(options: ConnectOptions = {}) {
  // Without the SDK's retries, each fault reaches Holdfast.
  const blobs = openBucket({ client: clientOf('app', { maxAttempts: 1 }), grace: '2s' })
  const hf = await connect('sqlite::memory:', { blobs, logger: silent, ...options })
  onTestFinished(() => hf.close())
  const storedKeys = async () => (await keysOf(blobs, 'default/')).filter((key) => key.includes('/values/'))
  return { hf, blobs, storedKeys }
}

function startOutage(): void {
  proxy.set('refuse')
  proxy.reset()
}

async function endOutageAfter(refusals: number): Promise<void> {
  const until = proxy.counters.refused + refusals
  await retryUntil((see) => see(proxy.counters.refused) >= until, 'refused requests')
  proxy.set('pass')
}

describe('jobs with s3Blobs', () => {
  it('continue while uploads are denied, which health() and explain() report', async () => {
    const { hf } = await open({ blobs: openBucket({ client: clientOf('no-write') }) })
    const { id } = await hf.enqueue(copy, new Uint8Array(0))
    const small = await hf.enqueue(copy, new Uint8Array(1))
    const handlers = [handle(copy, (input) => (input.length === 0 ? photo : input))]
    const worker = await hf.worker({ concurrency: 1, killGrace: 10, handlers })
    await small.result()
    const denied = expect.stringMatching(/could not write .*Access Denied/)
    expect((await checkedHealth(hf)).warnings).toMatchObject([{ kind: 'blob_error', text: denied }])
    await retryUntil(
      async () => (await hf.explain(id))?.blockers.find(({ kind }) => kind === 'blob_error'),
      'the blocker',
    )
    expect((await hf.explain(id))?.summary).toEqual(denied)
    await worker.stop({ deadline: 0 })
  })

  it('complete in one attempt through outages at the enqueue, the start, a checkpoint and the output', async () => {
    const { hf } = await open()
    startOutage()
    const [job] = await Promise.all([hf.enqueue(copy, photo), endOutageAfter(2)])
    const outages: Promise<void>[] = []
    const duringOutage = (value: Uint8Array): Uint8Array => {
      startOutage()
      outages.push(endOutageAfter(2))
      return value
    }
    const ping = defineJob('ping')
    startOutage()
    const copier = handle(copy, async (input, ctx) => duringOutage(await ctx.step('copy', () => duringOutage(input))))
    await hf.worker({ concurrency: 1, handlers: [copier, handle(ping, () => 'pong')] })
    expect(await (await hf.enqueue(ping, null)).result()).toBe('pong')
    proxy.set('pass')
    expect(isSame(await job.result(), photo)).toBe(true)
    expect(await Promise.all(outages)).toHaveLength(2)
  })

  it('store only ciphertext in the bucket, and leave no blob after their removal', async () => {
    const { hf, blobs, storedKeys } = await open({ ...keyed(1), keepCompleted: 0 })
    const waiting = await hf.enqueue(copy, photo, { delay: '1h' })
    const liveKeys = await storedKeys()
    expect(Buffer.from((await blobs.get(liveKeys[0] as string)) as Uint8Array).indexOf(photo.subarray(0, 32))).toBe(-1)
    await hf.enqueue(copy, photo)
    expect(await storedKeys()).toHaveLength(2)
    await hf.worker({ handlers: [echo] })
    await retryUntil(async () => {
      await hf.maintain()
      return (await storedKeys()).length === 1
    }, 'the deletion')
    expect(await storedKeys()).toEqual(liveKeys)
    expect(isSame((await hf.get(waiting.id))?.input as Uint8Array, photo)).toBe(true)
  })
})

describe('doctor with s3Blobs', () => {
  it.each([
    ['app', { status: 'ok' }],
    ['no-write', { status: 'wrong', advice: expect.stringContaining('s3:PutObject') }],
    ['no-read', { status: 'wrong', advice: expect.stringContaining('s3:GetObject') }],
    ['no-list', { status: 'wrong', advice: expect.stringContaining('s3:ListBucket') }],
  ])('checks the permissions of the user %s, and leaves no blob', async (user, expected) => {
    expect(await checkBlobs(openBucket({ client: clientOf(user) }))).toMatchObject(expected)
    expect(await keysOf(openBucket(), 'holdfast-doctor/')).toEqual([])
  })
})
