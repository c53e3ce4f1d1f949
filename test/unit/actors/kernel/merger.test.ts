/** Tests which requests the merger sends at once, which it batches, and how it splits them over concurrent calls. */
import { describe, expect, it } from 'vitest'
import { Merger } from '#dist/src/actors/kernel/merger.js'
import { Deadlines } from '#dist/src/core/time/deadlines.js'
import { eventually, type Gate, gate } from '../../../support/event.ts'

type Numbers = readonly number[]

interface Scene {
  readonly merger: Merger<Numbers, Numbers>
  /** The calls so far. When its gate opens, a call returns the negated numbers or throws the given error. */
  readonly calls: { readonly request: Numbers; readonly answer: Gate<Error | null> }[]
  /** Runs the deferred callbacks. */
  readonly runDeferred: () => void
}

function scene({ isGathering = true, inFlightMax = 2, sizeMax = 1_000 } = {}): Scene {
  const calls: Scene['calls'] = []
  const deferred: (() => void)[] = []
  const merger = new Merger<Numbers, Numbers>({
    inFlightMax,
    sizeMax,
    waitingMax: 200,
    size: (request) => request.length,
    join: (requests) => requests.flat(),
    split: (reply, requests) => {
      let from = 0
      return requests.map(({ length }) => {
        from += length
        return reply.slice(from - length, from)
      })
    },
    call: async (request) => {
      const answer = gate<Error | null>()
      calls.push({ request, answer })
      const failure = await answer.passed
      if (failure !== null) throw failure
      return request.map((each) => -each)
    },
    ...(isGathering ? { defer: (run) => deferred.push(run) } : {}),
  })
  const runDeferred = (): void => {
    for (const run of deferred.splice(0)) run()
  }
  return { merger, calls, runDeferred }
}

const requestsOf = ({ calls }: Scene): readonly Numbers[] => calls.map(({ request }) => request)

describe('with defer', () => {
  it('sends the first request at once, and later ones after the ready callbacks have run', async () => {
    const all = scene()
    const { merger, calls, runDeferred } = all
    const first = merger.send([1])
    expect(requestsOf(all)).toEqual([[1]])
    const others = [merger.send([2, 3]), merger.send([4])]
    expect(requestsOf(all)).toEqual([[1]])
    runDeferred()
    runDeferred()
    expect(requestsOf(all)).toEqual([[1], [2, 3]])
    calls[0]?.answer.open(null)
    expect(await first).toEqual([-1])
    await eventually(() => calls.length === 3, 'the place of the first is taken')
    calls[1]?.answer.open(null)
    calls[2]?.answer.open(null)
    expect(await Promise.all(others)).toEqual([[-2, -3], [-4]])
  })

  it('never delays a single sequential caller', async () => {
    const all = scene()
    for (let round = 0; round < 3; round += 1) {
      const sent = all.merger.send([round])
      expect(all.calls).toHaveLength(round + 1)
      all.calls[round]?.answer.open(null)
      expect(await sent).toEqual([-round])
    }
  })

  it('splits many looping callers into two alternating halves', async () => {
    const { merger, calls, runDeferred } = scene()
    let answered = 0
    const caller = async (own: number): Promise<void> => {
      for (let round = 0; round < 20; round += 1) {
        expect(await merger.send([own])).toEqual([-own])
        answered += 1
      }
    }
    const done = Promise.all(Array.from({ length: 100 }, (_, own) => caller(own)))
    for (let next = 0; answered < 2_000; ) {
      runDeferred()
      if (next < calls.length) {
        calls[next]?.answer.open(null)
        next += 1
      }
      await new Promise((resolve) => setImmediate(resolve))
    }
    await done
    const sizes = calls.slice(6, -6).map(({ request }) => request.length)
    expect([Math.min(...sizes) >= 45, Math.max(...sizes) <= 55]).toEqual([true, true])
  })
})

describe('with and without defer', () => {
  it.each([true, false])(
    'keeps the order and the size limit, and sends an oversized request alone: %s',
    async (isGathering) => {
      const all = scene({ isGathering, inFlightMax: 1, sizeMax: 3 })
      const { merger, calls, runDeferred } = all
      const sent = [[1], [2], [3, 4], [5, 6, 7, 8], [9]].map((request) => merger.send(request))
      for (let next = 0; next < 4; next += 1) {
        runDeferred()
        await eventually((see) => see(calls.length) > next, `call ${next}`)
        calls[next]?.answer.open(null)
        await sent[[0, 2, 3, 4][next] ?? 0]
      }
      expect(await Promise.all(sent)).toEqual([[-1], [-2], [-3, -4], [-5, -6, -7, -8], [-9]])
      expect(requestsOf(all)).toEqual([[1], [2, 3, 4], [5, 6, 7, 8], [9]])
    },
  )

  it.each([true, false])('rejects only the requests of the failed call: %s', async (isGathering) => {
    const { merger, calls, runDeferred } = scene({ isGathering, inFlightMax: 1 })
    const first = merger.send([1])
    const others = Promise.allSettled([merger.send([2]), merger.send([3])])
    calls[0]?.answer.open(null)
    expect(await first).toEqual([-1])
    runDeferred()
    await eventually(() => calls.length === 2, 'the second call')
    calls[1]?.answer.open(new Error('no'))
    expect((await others).map(({ status }) => status)).toEqual(['rejected', 'rejected'])
    runDeferred()
    const next = merger.send([4])
    runDeferred()
    await eventually(() => calls.length === 3, 'the third call')
    calls[2]?.answer.open(null)
    expect(await next).toEqual([-4])
  })

  it.each([true, false])('rejects with OVERLOADED when too much is waiting: %s', async (isGathering) => {
    const { merger } = scene({ isGathering, inFlightMax: 1 })
    void merger.send([0])
    void merger.send(Array.from({ length: 200 }, (_, index) => index))
    await expect(merger.send([1])).rejects.toMatchObject({ code: 'OVERLOADED', details: { outcome: 'notDone' } })
  })
})

describe('the request timeout', () => {
  it('counts from submission, and reports whether the request was sent', async () => {
    let now = 0
    let fire: (() => void) | null = null
    const timers = { set: (run: () => void) => (fire = run), clear: () => (fire = null), defer: () => {} }
    const pass = (ms: number): void => {
      now += ms
      fire?.()
    }
    const calls: Gate<Error | null>[] = []
    const merger = new Merger<Numbers, Numbers>({
      inFlightMax: 1,
      sizeMax: 2,
      waitingMax: 200,
      size: (request) => request.length,
      join: (requests) => requests.flat(),
      split: (reply, requests) => requests.map((_, n) => [reply[n] ?? 0]),
      call: async (request) => {
        const answer = gate<Error | null>()
        calls.push(answer)
        const failure = await answer.passed
        if (failure !== null) throw failure
        return request
      },
      timeout: {
        deadlines: new Deadlines({ monotonic: () => now }, timers),
        ms: 100,
        toError: (isSent) => new Error(isSent ? 'sent' : 'not sent'),
      },
    })
    const outcomes = new Map<number, string>()
    const send = (n: number): void => {
      merger.send([n]).then(
        () => outcomes.set(n, 'done'),
        ({ message }: Error) => outcomes.set(n, message),
      )
    }
    const settled = async (...expected: readonly (readonly [number, string])[]): Promise<void> => {
      await eventually((see) => see(outcomes.size) >= expected.length, 'the outcomes')
      expect(outcomes).toEqual(new Map(expected))
    }
    send(1)
    send(2)
    pass(40)
    for (const n of [3, 4]) send(n)
    pass(30)
    calls[0]?.open(null)
    await settled([1, 'done'])
    // Requests 2 and 3 are in flight, and request 4 is waiting.
    expect(calls).toHaveLength(2)
    pass(30)
    await settled([1, 'done'], [2, 'sent'])
    pass(40)
    await settled([1, 'done'], [2, 'sent'], [3, 'sent'], [4, 'not sent'])
    send(5)
    calls[1]?.open(null)
    await eventually(() => calls.length === 3, 'what came later is sent')
    calls[2]?.open(null)
    await settled([1, 'done'], [2, 'sent'], [3, 'sent'], [4, 'not sent'], [5, 'done'])
    expect(calls).toHaveLength(3)
  })
})
