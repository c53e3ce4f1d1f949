/** CLI commands for jobs with steps: inspecting, explaining, signalling, waking and replaying them. */
import { join } from 'node:path'
import { connect, defineJob, handle, retry } from 'holdfast'
import { afterAll, expect, it } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
import { runFailedTrip } from '../../support/saga.ts'
import { silent } from '../../support/silent.ts'
import { runOrders, stepped } from '../../support/stepped.ts'

const url = `sqlite:${join(temporaryFolder(), 'steps.db')}`
const hf = await connect(url, { logger: silent })
afterAll(() => hf.close())

const holdfast = (...args: string[]) => runInProcess(args, { HOLDFAST_URL: url })
const json = async (...args: string[]) => JSON.parse((await holdfast(...args, '--json')).stdout)

it('shows the awaited signal, warns about a mistyped one and delivers the right one', async () => {
  const id = await stepped(hf, 'approval')
  const { stdout } = await holdfast('job', id)
  expect(stdout).toMatch(/1 +look up +done .*█ +\{"card":"card 4242"\}/)
  expect(stdout).toMatch(/answer +waiting .*·\nWaiting for the signal 'approved' since 20\S+ \(.+\), until 20/)
  for (const key of ['a', 'a', 'b'])
    expect((await holdfast('signal', id, 'aproved', '--key', key)).stderr).toMatch(/is waiting for 'approved', not/)
  expect(await json('explain', id)).toMatchObject({
    summary: expect.stringMatching(/3 steps done; 2 signals 'aproved' received but not awaited$/),
    nextAction: { kind: 'wait_for_signal', signals: ['approved'] },
    suggestedAction: expect.stringContaining(
      `meant to be 'approved'? Send the signal to resume the job (holdfast signal ${id} approved JSON)`,
    ),
  })
  expect(await holdfast('signal', id, 'approved', '{by')).toMatchObject({ code: 2, stdout: '' })
  expect(await json('signal', id, 'approved', '{"n":{"$bigint":"7"}}')).toMatchObject({ outcome: 'delivered' })
  await runOrders(hf)
  expect(await hf.result(id)).toEqual({ n: 7n })
  expect(await holdfast('signal', id, 'approved')).toMatchObject({
    code: 1,
    stdout: 'not sent: the job has already finished\n',
  })
})

it('retry ends a sleep', async () => {
  const id = await stepped(hf, 'sleep')
  expect((await hf.explain(id))?.nextAction).toMatchObject({ kind: 'asleep', name: 'cool down' })
  expect(await json('retry', id)).toEqual({ id, ready: true, ended: 'cool down' })
  expect((await hf.explain(id))?.steps?.unawaited).toEqual([])
  await runOrders(hf)
  expect((await holdfast('steps', id)).stdout).toMatch(/2 +cool down +slept/)
})

it('explains that a job cancelled during a sleep had already started', async () => {
  const id = await stepped(hf, 'sleep')
  await hf.cancel(id)
  expect(await json('explain', id)).toMatchObject({
    summary: 'cancelled while suspended; 3 steps done',
    events: [{ state: 'queued' }, { state: 'cancelled' }],
  })
  expect((await holdfast('steps', id)).stdout).toMatch(/cool down +left open .*\n$/)
})

it('names the step that dead-lettered a job, and replays from a step', async () => {
  const id = await stepped(hf, 'declined')
  const { stdout } = await holdfast('explain', id)
  expect(stdout).toContain("dead-lettered: step 'charge (card)' failed 3 times: card 4242 was declined")
  expect(stdout).toContain(`holdfast replay ${id} --from-step 'charge (card)'`)
  const from = await json('replay', id, '--from-step', 'reserve:0')
  expect((await json('steps', from.id)).steps).toMatchObject([{ name: 'look up', leaseEpoch: 0 }])
  const resumed = await json('replay', id, '--resume')
  expect((await holdfast('steps', resumed.id)).stdout.match(/from original job/g)).toHaveLength(3)
  expect((await holdfast('replay', id, '--from-step', 'chrage')).stderr).toMatch(/it has look up, reserve:0/)
  expect(await holdfast('replay', id, '--from-step', 'look up', '--resume')).toMatchObject({ code: 2 })
})

it.each([
  ['--resume', '--reuse-keys', '--new-keys'],
  ['--resume', '--restart'],
  ['--restart', '--from-step', 'look up'],
  ['--after-hook', 'resume'],
])('replay rejects the flags %s %s', async (...flags) => {
  expect(await holdfast('replay', await stepped(hf, 'declined'), ...flags)).toMatchObject({ code: 2 })
})

it('replay repeats finished steps only with --restart', async () => {
  const id = await stepped(hf, 'declined')
  expect(await holdfast('replay', id)).toMatchObject({ code: 2, stderr: expect.stringMatching(/redrive.*--restart/) })
  expect(await hf.steps((await json('replay', id, '--restart')).id)).toEqual([])
})

it('replay skips steps after a failure hook only if told to', async () => {
  const id = await runFailedTrip(hf)
  const advice = (await json('explain', id)).suggestedAction
  expect(advice).toContain(`run all steps again (holdfast redrive ${id} --after-hook restart)`)
  for (const flags of [['--resume'], ['--from-step', 'hotel']]) {
    const refusal = { code: 2, stderr: expect.stringContaining("triggered its onDead hook 'undo-trip'") }
    expect(await holdfast('replay', id, ...flags)).toMatchObject(refusal)
    expect(await holdfast('replay', id, ...flags, '--after-hook', 'resume')).toMatchObject({ code: 0 })
  }
  expect(await holdfast('replay', id, '--from-step', 'flight')).toMatchObject({ code: 0 })
  expect((await holdfast('replay', await stepped(hf, 'declined'), '--resume')).stderr).toBe('')
})

it('a bulk replay repeats steps, or resumes after a hook, only if told to', async () => {
  const id = await runFailedTrip(hf)
  const trips = ['dlq', '--queue', 'trips', '--replay']
  expect(await holdfast(...trips, '--resume')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('--after-hook'),
  })
  expect(await holdfast(...trips, '--resume', '--after-hook', 'maybe')).toMatchObject({ code: 2 })
  for (const flags of [[], ['--dry-run']])
    expect(await holdfast(...trips, ...flags)).toMatchObject({ code: 1, stdout: expect.stringContaining('--restart') })
  const { replayed, repeatedSteps } = await json(...trips, '--dry-run', '--restart')
  expect(repeatedSteps / replayed).toBe(2)
  expect(await json(...trips, '--dry-run', '--resume', '--after-hook', 'resume')).toMatchObject({
    replayed,
    repeatedSteps: 0,
  })
  expect(await json(...trips, '--restart')).toMatchObject({ replayed, failed: 0 })
  expect(await hf.steps((await hf.explain(id))?.replayedAs?.id ?? '')).toEqual([])
  expect((await hf.explain(id))?.replayedAs).toMatchObject({ state: 'queued' })
})

it('job shows the most recent steps, and steps shows all of them', async () => {
  const id = await stepped(hf, 40)
  expect((await holdfast('job', id)).stdout).toContain(`11 earlier steps: holdfast steps ${id}`)
  expect((await holdfast('steps', id)).stdout.match(/ done /g)).toHaveLength(41)
  expect((await holdfast('steps', (await hf.enqueue('plain', 1)).id)).stdout).toBe('No steps.\n')
})

/** Suspends a job in a backoff of an hour, beside a sleep. */
async function inBackoff(queue: string, sleep: '1m' | '1d') {
  const pay = defineJob('pay', { queue, workflow: { stepRetry: retry.fixed(3, '1h') } })
  const { id } = await hf.enqueue(pay, null)
  const charge = () => Promise.reject(new Error('the \u001b[2Jbank is away\nsecond line'))
  const handler = handle(pay, (_, ctx) => Promise.all([ctx.step('charge', charge), ctx.sleep('nap', sleep)]))
  await hf.runUntilEmpty({ handlers: [handler] })
  return id
}

it('steps shows the error, the tries and the next try of a step, as text', async () => {
  const { stdout } = await holdfast('steps', await inBackoff('shown', '1d'))
  expect(stdout).toMatch(/charge +retrying .*· +HANDLER_ERROR/)
  expect(stdout).toMatch(/The step 'charge' failed once: the .*bank is away\nTry 2 of 'charge' is due at 20/)
  expect(stdout).not.toContain('\u001b')
})

it.each([
  ['1d', "'charge' will be tried again"],
  ['1m', "'nap' was cut short"],
] as const)('retry names the earlier of a backoff and a sleep of %s', async (sleep, text) => {
  expect((await holdfast('retry', await inBackoff(`first-${sleep}`, sleep))).stdout).toBe(`ready now: ${text}\n`)
})

it('retry --all counts backoffs apart from delayed jobs', async () => {
  await inBackoff('bulk', '1m')
  expect(await holdfast('retry', '--all', '--queue', 'bulk', '--waiting-for', 'backoff')).toMatchObject({
    stdout: '1 made ready\n',
    stderr: expect.stringContaining('jobs to make ready: 1 in the backoff of a step'),
  })
})
