/** Tests, in virtual time, that handlers which compete for a resource take turns by the time that they have used. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { virtualFleet } from '../../support/virtual-fleet.ts'

const [TRANSCODE_MS, THUMBNAIL_MS, CORES] = [90_000, 2_000, 4]

describe.each([
  ['Redis', 'definitions'],
  ['PostgreSQL', 'enqueues'],
])('on %s, with the queues set by the %s', (kind, setBy) => {
  async function start() {
    const { connect, done, pass } = virtualFleet(kind, 1)
    const { client, sleep } = connect('worker')
    const started = { transcode: 0, thumbnail: 0 }
    const jobOf = (type: string) => defineJob(type, setBy === 'definitions' ? { queue: type } : {})
    const handlerOf = (type: keyof typeof started, ms: number, cpu: number) => {
      const run = () => {
        started[type] += 1
        return sleep(ms)
      }
      return handle(jobOf(type), run, { needs: { cpu } })
    }
    const enqueue = (type: string, length: number) =>
      done(client.enqueueMany(Array.from({ length }, () => ({ job: type, input: 0, options: { queue: type } }))))
    await enqueue('transcode', 20)
    const handlers = [handlerOf('transcode', TRANSCODE_MS, CORES), handlerOf('thumbnail', THUMBNAIL_MS, 1)]
    await done(client.worker({ concurrency: 64, resources: { cpu: CORES }, queues: Object.keys(started), handlers }))
    await pass(1_000)
    return { started, enqueue, pass }
  }

  it('a small job waits only for the big job that is running', async () => {
    const { started, enqueue, pass } = await start()
    for (let round = 1; round <= 6; round += 1) {
      await enqueue('thumbnail', 1)
      await pass(TRANSCODE_MS + THUMBNAIL_MS + 1_000)
      expect(started).toEqual({ transcode: round + 1, thumbnail: round })
    }
  })

  it('two backlogs each get about half of the time', async () => {
    const { started, enqueue, pass } = await start()
    await enqueue('thumbnail', 600)
    for (let turn = 0; turn < 4; turn += 1) await pass(TRANSCODE_MS - 1_000)
    expect(started.transcode).toBe(2)
    expect((started.thumbnail * THUMBNAIL_MS) / CORES / TRANSCODE_MS).toBeCloseTo(2, 0)
    await pass(TRANSCODE_MS / 4)
    expect(started.transcode).toBe(3)
  })
})
