/** Tests notification payloads, their rate limit, and which local workers they wake. */
import { beforeEach, describe, expect, it } from 'vitest'
import { channelOf, markOf, parsePayload, payloadOf, probeOf } from '#dist/src/backends/postgres/notify/channel.js'
import { Notifier } from '#dist/src/backends/postgres/notify/notifier.js'
import { Wake } from '#dist/src/backends/postgres/notify/wake.js'
import { type VirtualProcess, World } from '../../../../support/simulation/virtual-time.ts'

describe('a channel', () => {
  it('has a short name that is unique to its schema and namespace', () => {
    const long = 'n'.repeat(128)
    const names = [
      channelOf('a', 'b'),
      channelOf('a', 'c'),
      channelOf('c', 'b'),
      channelOf('ab', ''),
      channelOf(long, long),
    ]
    expect(new Set(names).size).toBe(names.length)
    for (const name of names) expect(name).toMatch(/^holdfast_[0-9a-f]{32}$/)
  })

  it('carries queue marks, or an empty payload for too many or unknown queues', () => {
    expect(parsePayload(payloadOf(new Set(['a', 'b'])))).toEqual({ kind: 'ready', marks: [markOf('a'), markOf('b')] })
    const many = new Set(Array.from({ length: 5000 }, (_, index) => `lane-${index}`))
    for (const queues of [new Set([null]), new Set(['a', null]), many]) {
      expect(payloadOf(queues)).toBe('')
      expect(parsePayload('')).toEqual({ kind: 'ready', marks: null })
    }
    const full = new Set([...many].slice(0, 100))
    expect(payloadOf(full).length).toBeLessThan(1000)
  })

  it('treats an unknown payload as a hint for any queue', () => {
    for (const text of ['hello', 'a,b', ',', '{"x":1}'])
      expect(parsePayload(text)).toEqual({ kind: 'ready', marks: null })
    expect(parsePayload(probeOf('xyz'))).toEqual({ kind: 'probe', nonce: 'xyz' })
  })
})

describe('notifications', () => {
  let world: World
  let process: VirtualProcess
  let sent: { readonly at: number; readonly values: readonly unknown[] }[]
  let answer: () => Promise<void>
  let notifier: Notifier
  const start = 0

  beforeEach(() => {
    world = new World()
    process = world.process('notifier')
    sent = []
    answer = () => Promise.resolve()
    const db = {
      query: async (_: unknown, values: readonly unknown[]) => {
        sent.push({ at: world.time - start, values })
        await answer()
        return { rows: [], count: 1 }
      },
    }
    notifier = new Notifier({ db, channel: 'c', clock: process, timers: process })
  })
  const times = () => sent.map(({ at }) => at)

  it('are sent immediately after an idle period, and otherwise at most every 10 ms', async () => {
    for (let ms = 0; ms < 100; ms += 1) {
      notifier.notify('a')
      await world.run(start + ms + 1)
    }
    expect(times()).toEqual([0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100])
    await world.run(start + 1000)
    expect(sent.length).toBe(11)
    notifier.notify('b')
    expect(sent.at(-1)).toEqual({ at: 1000, values: ['c', markOf('b')] })
  })

  /** Runs ten enqueues in sequence. Each takes `durationMs` and is followed by a pause. */
  async function enqueueTen(durationMs: number, pauseMs: number): Promise<void> {
    for (let count = 0; count < 10; count += 1) {
      const startedAt = process.monotonic()
      await world.run(world.time + durationMs)
      notifier.notify('a', startedAt)
      await world.run(world.time + pauseMs)
    }
    await world.run(start + 1000)
  }

  it('are sent immediately for each enqueue that starts after 2 quiet ms', async () => {
    await enqueueTen(1, 2)
    expect(times()).toEqual([1, 4, 7, 10, 13, 16, 19, 22, 25, 28])
  })

  it.each([
    { durationMs: 1, pauseMs: 1, expected: [1, 11, 21] },
    { durationMs: 3, pauseMs: 0, expected: [3, 13, 23, 33] },
  ])('keep their interval for enqueues of $durationMs ms with pauses of $pauseMs ms', async (each) => {
    await enqueueTen(each.durationMs, each.pauseMs)
    expect(times()).toEqual(each.expected)
  })

  it('include the pending queues after a quiet period, and start a new interval', async () => {
    for (const queue of ['a', 'b']) notifier.notify(queue, process.monotonic())
    await world.run(start + 4)
    for (const queue of ['c', 'd']) notifier.notify(queue, process.monotonic())
    await world.run(start + 100)
    expect(sent.map(({ at, values }) => [at, values[1]])).toEqual([
      [0, markOf('a')],
      [4, `${markOf('b')},${markOf('c')}`],
      [14, markOf('d')],
    ])
  })

  it('merge the pending queues without duplicates', async () => {
    for (const queue of ['a', 'b', 'c', 'b']) notifier.notify(queue)
    await world.run(start + 100)
    expect(sent.map(({ values }) => values[1])).toEqual([markOf('a'), `${markOf('b')},${markOf('c')}`])
  })

  it('for cancellations are merged and sent separately', async () => {
    for (let count = 0; count < 50; count += 1) notifier.notifyCancelled()
    notifier.notify('a')
    await world.run(start + 100)
    expect(sent.map(({ values }) => parsePayload(String(values[1])).kind)).toEqual(['cancelled', 'cancelled', 'ready'])
  })

  it('wait for the one in flight, and continue after a failure', async () => {
    let fail = (_: Error): void => {}
    answer = () =>
      new Promise((_, reject) => {
        fail = reject
      })
    notifier.notify('a')
    notifier.notify('b')
    await world.run(start + 250)
    notifier.notify('c', process.monotonic())
    await world.run(start + 500)
    expect(times()).toEqual([0])
    fail(new Error('lost'))
    await world.settle()
    expect(times()).toEqual([0, 500])
  })

  it('stop when the notifier is closed', async () => {
    notifier.notify('a')
    notifier.notify('b')
    notifier.close()
    notifier.notify('c')
    await world.run(start + 100)
    expect(times()).toEqual([0])
  })
})

describe('waking local workers', () => {
  let notified: (string | null)[]
  let woken: string[]
  let wake: Wake
  let now = 0
  const worker = (name: string, ...queues: string[]) =>
    wake.subscribe(queues, (queue) => woken.push(`${name}:${queue ?? '*'}`))
  const listener = { isReliable: true, start: () => {}, close: () => Promise.resolve() }
  const notifier = {
    notify: (queue: string | null) => notified.push(queue),
    notifyCancelled: () => notified.push('cancelled'),
    close: () => {},
  }

  beforeEach(() => {
    notified = []
    woken = []
    now = 0
    wake = new Wake({ clock: { now: () => now, monotonic: () => now }, notifier, listener })
  })

  it('wakes one idle worker, and notifies other processes only if none is idle', () => {
    worker('a', 'x').want(true)
    worker('b', 'x', 'y').want(true)
    wake.ready('x')
    expect([woken, notified]).toEqual([['a:x'], []])
    wake.ready('y')
    expect([woken, notified]).toEqual([['a:x', 'b:y'], []])
    wake.ready('z')
    expect([woken.length, notified]).toEqual([2, ['z']])
    wake.ready(null)
    expect([woken.at(-1), notified]).toEqual(['a:*', ['z']])
  })

  it('wakes all workers for a topic, since only one of them can take the job', () => {
    for (const name of ['a', 'b']) worker(name, 'x', 'y').want(true)
    wake.registerTopics(['x'])
    wake.ready('x')
    expect([woken, notified]).toEqual([['a:x', 'b:x'], ['x']])
    wake.ready('y')
    expect([woken.slice(2), notified]).toEqual([['a:y'], ['x']])
  })

  it('wakes idle workers on a notification, and busy workers once they become idle', () => {
    const idle = worker('idle', 'x', 'y')
    const busy = worker('busy', 'x')
    idle.want(true)
    wake.received([markOf('z')])
    expect(woken).toEqual([])
    wake.received([markOf('z'), markOf('x')])
    expect(woken).toEqual(['idle:x'])
    busy.want(true)
    expect(woken).toEqual(['idle:x', 'busy:*'])
    busy.want(false)
    busy.want(true)
    expect(woken.length).toBe(2)
    wake.received(null)
    expect(woken.slice(2)).toEqual(['idle:*', 'busy:*'])
    idle.stop()
    wake.received(null)
    expect(woken.length).toBe(5)
  })

  it('delivers cancellations to busy and idle workers', () => {
    let heard = 0
    const subscription = wake.subscribe(
      ['x'],
      () => {},
      () => {
        heard += 1
      },
    )
    expect(subscription.receivesCancels).toBe(true)
    wake.cancelled()
    expect(notified).toEqual(['cancelled'])
    wake.receivedCancel()
    subscription.stop()
    wake.receivedCancel()
    expect(heard).toBe(1)
  })

  it('needs no notification for a delayed job that is due after an announced one', () => {
    const follows = (delayMs: number) => wake.followsDelayedJob('x', [{ queue: 'x', runAt: null, delayMs }])
    expect([1_000, 1_500, 500, 0, 600].map(follows)).toEqual([false, true, false, false, true])
    now += 600
    expect(follows(1_000)).toBe(false)
  })

  it('rate-limits notifications about jobs that a claim left behind', () => {
    for (now = 0; now < 200; now += 10) {
      wake.jobsLeft('x')
      wake.drained('x')
    }
    wake.jobsLeft('y')
    expect(notified).toEqual(['x', 'x', 'x', 'x', 'y'])
  })

  it('notifies less often during a long backlog, and at once when the next backlog begins', () => {
    const times: number[] = []
    for (now = 0; now <= 4000; now += 10) {
      wake.jobsLeft('x')
      if (notified.splice(0).length > 0) times.push(now)
    }
    expect(times).toEqual([0, 50, 100, 200, 400, 800, 1600, 2600, 3600])
    wake.drained('x')
    wake.jobsLeft('x')
    expect(notified).toEqual(['x'])
  })

  it("counts another process's notification as its own only during a backlog", () => {
    worker('a', 'x')
    now = 0
    wake.jobsLeft('x')
    for (now = 40; now < 4000; now += 40) {
      wake.received([markOf('x')])
      wake.jobsLeft('x')
    }
    expect(notified).toEqual(['x'])
    wake.drained('x')
    now = 5000
    wake.received([markOf('x')])
    wake.jobsLeft('x')
    expect(notified).toEqual(['x', 'x'])
  })

  it('reports hints as reliable only if it both sends and receives them', () => {
    const clock = { now: () => 0, monotonic: () => 0 }
    expect(worker('a', 'x').isReliable).toBe(true)
    for (const options of [
      { clock, notifier: null, listener },
      { clock, notifier, listener: null },
      { clock, notifier, listener: { ...listener, isReliable: false } },
    ]) {
      const subscription = new Wake(options).subscribe(['x'], () => {})
      expect([subscription.isReliable, subscription.receivesCancels]).toEqual([false, false])
    }
  })
})
