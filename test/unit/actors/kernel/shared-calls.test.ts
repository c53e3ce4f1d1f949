/** Tests which requests share a store call, and what each of them gets. */
import { HoldfastError } from 'holdfast'
import { expect, it } from 'vitest'
import { SharedCalls } from '#dist/src/actors/kernel/shared-calls.js'
import type { MessageType } from '#dist/src/backends/protocol/index.js'

interface Sent {
  readonly ids: readonly string[]
  readonly valueBytesMax?: number
}

/** The timers are frozen, unless the test passes `defer`. */
function open(
  answer: (request: Sent) => object | Promise<object>,
  { isSharded = false, defer = (_: () => void) => {} } = {},
) {
  const log: string[] = []
  const call = async (type: MessageType, request: object): Promise<object> => {
    log.push(`${type} ${(request as Sent).ids}`)
    return answer(request as Sent)
  }
  const calls = new SharedCalls({ call, timers: { defer }, limits: { isSharded } })
  const send = (type: MessageType, id: string, options = {}) => calls.send(type, { ids: [id], ...options })
  return { log, send }
}

const echo = ({ ids }: Sent): object => ({ outcomes: ids, jobs: ids })
const outcomeOf = (reply: Promise<object> | null) => reply?.catch((error: HoldfastError) => error.code)

it('shares a call among requests with equal options, and gives each its own result', async () => {
  const { log, send } = open(echo)
  const replies = [send('job.cancel', 'q/a'), send('job.cancel', 'q/b', { force: true }), send('job.cancel', 'q/c')]
  expect(await Promise.all(replies)).toMatchObject([
    { outcomes: ['q/a'] },
    { outcomes: ['q/b'] },
    { outcomes: ['q/c'] },
  ])
  expect(log).toEqual(['job.cancel q/a,q/c', 'job.cancel q/b'])
})

it('never lets a request overtake an earlier one about the same job', async () => {
  const { log, send } = open(echo)
  await Promise.all([send('job.get', 'q/a'), send('job.cancel', 'q/b'), send('job.get', 'q/b')])
  expect(log).toEqual(['job.get q/a', 'job.cancel q/b', 'job.get q/b'])
})

it('sends the waiting requests before a message that cannot share a call', () => {
  const { log, send } = open(echo)
  void send('job.cancel', 'q/a')
  expect(send('job.history', 'q/a')).toBeNull()
  expect(log).toEqual(['job.cancel q/a'])
})

it('does not wait for a call that hangs, or mix the queues of a sharded store', async () => {
  const answer = (request: Sent) => (request.ids.includes('down/a') ? new Promise<object>(() => {}) : echo(request))
  const { send } = open(answer, { isSharded: true, defer: setImmediate })
  void send('job.get', 'down/a')
  for (const id of ['up/a', 'up/b']) expect(await send('job.get', id)).toMatchObject({ jobs: [id] })
})

it.each([
  ['STORE_CORRUPT', { outcomes: ['q/good'] }, 3],
  ['STORE_UNAVAILABLE', 'STORE_UNAVAILABLE', 1],
] as const)('repeats the requests alone only if one job may have caused the error: %s', async (code, good, calls) => {
  const { log, send } = open((request) =>
    request.ids.includes('q/bad') ? Promise.reject(new HoldfastError(code, 'failed')) : { outcomes: request.ids },
  )
  const replies = ['q/bad', 'q/good'].map((id) => outcomeOf(send('job.cancel', id)))
  expect(await Promise.all(replies)).toEqual([code, good])
  expect(log).toHaveLength(calls)
})

it('bounds the values of a shared reply, and reads a large job again alone', async () => {
  const largeBytes = 1024 * 1024
  const { log, send } = open(({ ids, valueBytesMax = Infinity }) => ({
    jobs: ids.map((id) => (id === 'q/7' && valueBytesMax < largeBytes ? { id, hasOmittedValues: true } : { id })),
  }))
  const ids = Array.from({ length: 300 }, (_, index) => `q/${index}`)
  expect(await Promise.all(ids.map((id) => send('job.get', id)))).toEqual(ids.map((id) => ({ jobs: [{ id }] })))
  expect(log.map((line) => line.split(',').length)).toEqual([250, 50, 1])
})
