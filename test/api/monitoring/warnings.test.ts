/** Tests the warnings about calls that succeed, but may not do what the caller expects. */
import { spawnSync } from 'node:child_process'
import { type ConnectOptions, defineJob, handle } from 'holdfast'
import { pino } from 'pino'
import { expect, onTestFinished, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { openClient } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { gate } from '../../support/event.ts'
import { losingReplies } from '../../support/faulty-backend.ts'

const PLATFORM = { clock: systemClock, timers: systemTimers, random: systemRandom }

/** Returns a client, and a function that lists its warnings with the given code. */
async function connectWithLog(options: ConnectOptions = {}, wrap = (store: Backend) => store) {
  const lines: { readonly code?: string }[] = []
  const logger = pino({ level: 'warn' }, { write: (line: string) => lines.push(JSON.parse(line)) })
  const store = new MemoryBackend('', { ...PLATFORM, namespace: 'default', warn: () => {}, openDeadlineMs: 1_000 })
  const hf = await openClient({ ...PLATFORM, backend: wrap(store), options: { logger, ...options } })
  onTestFinished(() => hf.close())
  return { hf, logged: (code: string) => lines.filter((line) => line.code === code) }
}

test('warns when it resends an enqueue to a queue that does not retain completed jobs', async () => {
  let isLost = false
  const retention = { queues: { brief: { completed: 0 } } }
  const losesOnce = (type: string): boolean => {
    const loses = isLost && type === 'job.enqueue'
    if (loses) isLost = false
    return loses
  }
  const { hf, logged } = await connectWithLog({ retention }, (store) => losingReplies(store, losesOnce))
  await hf.enqueue('send', null, { queue: 'brief' })
  isLost = true
  await hf.enqueue('send', null, { queue: 'retained' })
  expect(logged('ENQUEUE_MAY_REPEAT')).toEqual([])
  isLost = true
  const { id } = await hf.enqueue('send', null, { queue: 'brief' })
  expect(logged('ENQUEUE_MAY_REPEAT')).toMatchObject([{ job_id: id, queue: 'brief', jobs: 1 }])
})

test('runUntilEmpty warns when topic jobs remain behind the job of another worker', async () => {
  const { hf, logged } = await connectWithLog({ topics: { orders: { partitions: 1 } } })
  const ship = defineJob('ship', { topic: 'orders', key: () => 'a' })
  const [started, end] = [gate(), gate()]
  const run = (): Promise<void> => {
    started.open()
    return end.passed
  }
  const handlers = [handle(ship, run)]
  await hf.enqueue(ship, null)
  await hf.worker({ handlers })
  await started.passed
  await hf.runUntilEmpty({ handlers })
  const withoutBacklog = logged('TOPIC_NOT_EMPTY')
  await hf.enqueue(ship, null)
  await hf.runUntilEmpty({ handlers })
  end.open()
  expect([withoutBacklog, logged('TOPIC_NOT_EMPTY')]).toMatchObject([[], [{ topics: ['orders'], jobs: 1 }]])
})

test('crash testing warns about a step name with the current time, unless the time is stored', () => {
  const script = `
    import { defineJob, handle } from 'holdfast'
    import { rehearse } from 'holdfast/testing'
    const now = new Date()
    const [day, seconds] = [now.toISOString().slice(0, 10), Math.floor(now / 1000)]
    const check = (input, run) => rehearse(handle(defineJob('report'), (_, ctx) => run(ctx)), input, { crash: 'everywhere' })
    await check(null, (ctx) => ctx.step('day ' + day, () => 1))
    await check(null, (ctx) => ctx.step('second ' + seconds, () => 1))
    await check(null, (ctx) => ctx.step('old 2001-09-09 1000000000', () => 1))
    await check({ day }, (ctx) => ctx.step('input ' + day, () => 1))
    await check(null, async (ctx) => ctx.step('stored ' + (await ctx.step('now', () => Date.now())), () => 1))`
  const env = { ...process.env, HOLDFAST_LOG: 'warn' }
  const { stderr, status } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    encoding: 'utf8',
    env,
  })
  expect([status, stderr.match(/(?<="code":"STEP_NAME_HAS_TIME","step":")\w+/g)]).toEqual([0, ['day', 'second']])
})
