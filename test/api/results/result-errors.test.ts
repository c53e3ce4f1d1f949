/** A rejected wait for a result names the job, and has a stack frame of the caller. */
import {
  connect,
  defineEntity,
  defineJob,
  type Holdfast,
  HoldfastError,
  handle,
  handleEntity,
  PermanentError,
} from 'holdfast'
import { defineMachine, durableActor } from 'holdfast/xstate'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { createMachine } from 'xstate'

const mail = defineJob('mail')
const refuse = (): never => {
  throw new PermanentError('no such address')
}
let hf: Holdfast
beforeEach(async () => {
  hf = await connect('memory:')
})
afterEach(() => hf.close())

/** Does not await the call, so an async stack trace would lack this function. */
function checkout(call: () => Promise<unknown>): Promise<HoldfastError> {
  return call().then(
    () => expect.unreachable(),
    (error) => error,
  )
}

async function expectNamed(rejection: Promise<HoldfastError>, code: string, jobId: string): Promise<HoldfastError> {
  const error = await rejection
  expect(error).toBeInstanceOf(HoldfastError)
  expect(error).toMatchObject({ code, details: { jobId, jobType: 'mail' } })
  expect(error.message).toContain(`job ${jobId} of type 'mail'`)
  expect(error.stack).toContain(`HoldfastError: ${error.message}\n`)
  expect(error.stack).toContain('at checkout')
  return error
}

test('a dead letter keeps its failure, through a handle and by id', async () => {
  const job = await hf.enqueue(mail, {})
  const rejections = [checkout(() => job.result()), checkout(() => hf.result(job.id))]
  await hf.runUntilEmpty({ handlers: [handle(mail, refuse)] })
  for (const rejection of rejections) {
    const { details } = await expectNamed(rejection, 'JOB_DEAD', job.id)
    expect(details).toMatchObject({ dlqCode: expect.any(String), failure: { message: 'no such address' } })
  }
})

test('a timeout, a cancellation and a closed client', async () => {
  const [job, other] = [await hf.enqueue(mail, {}), await hf.enqueue('mail', {})]
  const timedOut = checkout(() => job.result({ timeout: 0 }))
  await expectNamed(timedOut, 'RESULT_TIMEOUT', job.id)
  const [cancelled, closed] = [checkout(() => job.result()), checkout(() => other.result())]
  await hf.cancel(job.id)
  await expectNamed(cancelled, 'JOB_CANCELLED', job.id)
  await hf.close()
  await expectNamed(closed, 'CLOSED', other.id)
})

test('the reply of an entity', async () => {
  const inbox = defineEntity('mail', { initial: () => 0 })
  const message = await hf.entity(inbox, 'ada').send('add', 1)
  const rejection = checkout(() => message.result())
  await hf.runUntilEmpty({ handlers: [handleEntity(inbox, { add: refuse })] })
  await expectNamed(rejection, 'JOB_DEAD', message.id)
})

test('the snapshot of a machine', async () => {
  const actor = durableActor(hf, defineMachine('door', createMachine({})), 'front')
  const { stack } = await checkout(() => actor.waitFor(() => false, { timeout: 1 }))
  expect(stack).toMatch(/"front" of the machine 'door'.*at checkout/s)
})

test('a sub-job', async () => {
  const order = defineJob<null, Pick<HoldfastError, 'stack' | 'details'>>('order')
  const job = await hf.enqueue(order, null)
  const caller = handle(order, async (_, ctx) => {
    const { stack = '', details } = await checkout(() => ctx.invoke('send', mail, {}))
    return { stack, details }
  })
  await hf.worker({ handlers: [caller, handle(mail, refuse)] })
  const { stack, details } = await job.result()
  expect(details).toMatchObject({ step: 'send', jobType: 'mail' })
  expect(stack).toContain(details.jobId)
  expect(stack).toContain('at checkout')
})
