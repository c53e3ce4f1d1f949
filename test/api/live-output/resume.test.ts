/** Tests which values and progress reports of a resumed job are new. `support/handlers/script.mjs` explains the scripts. */
import { type ConnectOptions, connect, defineJob, handle, retry } from 'holdfast'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Request } from '#dist/src/backends/protocol/index.js'
import { type Deployment, deploy } from '../../support/deployments.ts'
import { gate } from '../../support/event.ts'
import { attemptsAndValues, beforeCalls, emits, range } from '../../support/live-output.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

// Guarantees: O16.

async function open(options: ConnectOptions) {
  const hf = await connect('memory:', options)
  onTestFinished(() => hf.close({ deadline: 0 }))
  return hf
}

const run = (versions: readonly string[], deployment?: Deployment) => deploy(open, versions, deployment)

/** The values of attempt 1, without the parts that differ between runs. */
const valuesOf = ({ output }: { readonly output: string }): string => output.replace(/1:|(?<=@)\d+/g, '')

describe('live output after a deployment', () => {
  test.each([
    ['nothing has changed, but the values differ', '!a@ a !b@ +w !c@ ~w !d', null, 'a@ b@ c@ d'],
    ['parallel branches end with values that differ', 'a !a@ | b !b@ ~w !c', null, 'a@ b@ c'],
    ['a step is removed before a value that differs', 'a b !x@ ~w !y', 'a !x@ ~w !y', 'x@ y'],
    ['a step is added away from a value that differs', 'a !x@ ~w !y', 'new a !x@ ~w !y', 'x@ y'],
    ['a step is removed with a value that recurs', 'a !x b !x ~w !x', 'a !x ~w !x', 'x x x'],
    ['a step is added with a value that recurs', 'a !x ~w', 'a !x new !x ~w', 'x x'],
    ['an added step emits', 'a !x ~w !y', 'a new(!x) !x ~w !y', 'x x y'],
    ['a finished step moves after the wait', 'a !a ~w !y', '~w a !a !y', 'a y'],
    ['a later step moves before the wait', 'a !a ~w b !b', 'b !b a !a ~w', 'a b'],
    ['the wait is removed', 'a !ask ~w !yes b !end', 'a !yes b !end', 'ask yes end'],
    ['the last call is removed', 'a(!text) !ask ~w !text', 'a(!text) !ask !text', 'text ask text'],
    ['the wait of one branch is removed', 'a !x ~v !y | b ~w', 'a !x !y | b ~w', 'x y'],
    ['a step is added to the branch that still waits', '~w !y | a !x ~v', '~w !y | a new !x', 'x y'],
  ])('is complete and has no repeats if %s', async (_, before, after, values) => {
    expect(valuesOf(await run([before, after ?? before]))).toBe(values)
  })

  test('is not repeated after a wait that was added earlier in the handler', async () => {
    const deployed = '!hello ~v !added a !ask ~w !yes'
    const result = await run(['a !ask ~w !yes', deployed, deployed], { signals: ['w', 'v'] })
    expect(valuesOf(result)).toBe('ask hello added yes')
  })

  test('is not repeated by later resumes', async () => {
    const deployed = 'b !x ~w !y ~v !z'
    expect(valuesOf(await run(['a b !x ~w !y ~v !z', deployed, deployed], { signals: ['w', 'v'] }))).toBe('x y z')
  })

  test.each([1, 30])('includes the values of %i finished steps that the earlier runs had skipped', async (count) => {
    const names = range(count).map((index) => `s${index}`)
    const reporting = names.map((name) => `${name} !${name}`).join(' ')
    const versions = [`${names.join(' ')} b ~w`, 'b ~w !x ~v', `${reporting} b ~w !x ~v`]
    // The first version emits nothing, so the second one starts the output.
    expect(valuesOf(await run(versions, { signals: ['w', 'v'] }))).toBe(`x ${names.join(' ')}`)
  })

  test('warns only if a value was added to code that the job has already run', async () => {
    expect(await run(['a !x b ~w', 'a !x !added b ~w'])).toMatchObject({ output: '1:x', warnings: ['OUTPUT_SKIPPED'] })
    expect((await run(['a !x@ b ~w !y', 'a !x@ b ~w !y'])).warnings).toEqual([])
  })
})

describe.each(['inline', 'thread', 'process'] as const)('%s', (isolation) => {
  test('a graceful stop between steps repeats no value and no progress', async () => {
    const script = '%1 !start@ a(!text,stop) %2 !between@ %3 b(!more) !end %4'
    const result = await run([script, script], { isolation })
    expect(valuesOf(result)).toBe('start@ text between@ more end')
    // A thread may merge the reports 2 and 3.
    expect(result.progress.join()).toMatch(/^1,(2,)?3,4$/)
  })

  test('a suspension stores the latest progress, and a resume does not lower it', async () => {
    const script = '%1 a %2 b(%3) ~w c'
    expect(await run([script, script], { isolation })).toMatchObject({ progress: [1, 2, 3], stored: 3 })
  })
})

test.each([
  ['a value follows the call that was stopped', 'a(stop) +w !x ~w !y', 'x y'],
  ['the result of a parallel step was not delivered', 'a(stop) !a c | b !b d !d', 'a b d'],
])('a graceful stop loses no value if %s', async (_, script, values) => {
  expect(valuesOf(await run([script, script]))).toBe(values)
})

test.each([
  ['the last step is removed', '%1 a %2 b %3 ~w %4 c %5', '%1 a %3 ~w %4 c %5', [1, 2, 3, 4, 5]],
  ['a step is added', '%1 a %2 b %3 ~w %4', 'new %1 a %2 b %3 ~w %4', [1, 2, 3, 4]],
  ['the wait is removed', '%1 a %2 ~w %3 b %4', '%1 a %3 b %4', [1, 2, 3, 4]],
  ['all calls are removed', '%1 a ~w %2', '%1 %2', [1, 2]],
])('progress only moves forwards if %s', async (_, before, after, progress) => {
  expect(await run([before, after])).toMatchObject({ progress, stored: progress.at(-1) })
})

function virtual(onCall: Parameters<typeof beforeCalls>[0] = () => undefined) {
  const { client, world, warnings } = virtualClient((store) => ({ call: beforeCalls(onCall)(store).call }))
  const settle = async <T>(work: Promise<T>): Promise<T> => {
    await settledAt(world, work)
    return work
  }
  return { client, warnings, settle, pass: (ms: number) => world.run(world.time + ms, () => false) }
}

test.each([
  ['removed', ['a']],
  ['added', ['a', 'b', 'c']],
])('a job that a worker of 0.6.1 has suspended resumes correctly if a step is %s', async (_, deployed) => {
  const { client, settle, pass } = virtual((type, request) => {
    if (type !== 'job.ackAndClaim') return
    for (const chunk of (request as Request<'job.ackAndClaim'>).acks.flatMap(({ update }) => update?.emitted ?? []))
      Object.assign(chunk, { data: String(chunk.data).replace(/"resumeAt".*"valueCount":\d+/, '"suspendedAfter":2') })
  })
  let steps = ['a', 'b']
  const handler = handle(emits, async (_, ctx) => {
    for (const name of steps) await ctx.step(name, () => name)
    ctx.emit('ask')
    await ctx.sleep('pause', '10s')
    ctx.emit('yes')
  })
  const { id } = await settle(client.enqueue(emits, null))
  await settle(client.worker({ handlers: [handler] }))
  await pass(5_000)
  steps = deployed
  expect(await settle(attemptsAndValues(client, id))).toEqual(['1:ask', '1:yes'])
})

test.each([
  ['interrupts a step', true, ['1:start', '1:text', '2:start', '2:text', '2:end']],
  ['passes during a step that still finishes', false, ['1:start', '1:text', '1:end']],
])('a shutdown deadline that %s', async (_, isInterrupted, output) => {
  const { client, settle } = virtual()
  const isRunning = gate()
  let calls = 0
  const handler = handle(emits, async (_, ctx) => {
    ctx.emit('start')
    await ctx.step('first', () => undefined)
    await ctx.step('write', async ({ signal }) => {
      ctx.emit('text')
      if (++calls > 1) return
      await new Promise((resolve) => isRunning.open(signal.addEventListener('abort', resolve)))
      if (isInterrupted) throw signal.reason
    })
    await ctx.step('last', () => ctx.emit('end'))
  })
  const { id } = await settle(client.enqueue(emits, null))
  const worker = await settle(client.worker({ handlers: [handler] }))
  await settle(isRunning.passed)
  await settle(worker.stop({ deadline: 0 }))
  await settle(client.worker({ handlers: [handler] }))
  expect(await settle(attemptsAndValues(client, id))).toEqual(output)
})

test('warns if there are too many stored values to compare', async () => {
  const { client, settle, warnings } = virtual()
  let runs = 0
  const handler = handle(emits, async (_, ctx) => {
    if (++runs === 1) range(100_001).map(ctx.emit)
    else await ctx.step('added', () => undefined).then(() => ctx.emit(0))
    await ctx.sleep('pause', '10s')
  })
  const job = await settle(client.enqueue(emits, null))
  await settle(client.worker({ handlers: [handler] }))
  await settle(job.result())
  expect(warnings.map(({ code }) => code)).toEqual(['OUTPUT_MAY_REPEAT'])
})

test('reports progress in a job that has a signal but no checkpoint, and in a replay with resume', async () => {
  const { client, settle } = virtual()
  const reports = defineJob<null>('reports', { retry: retry.none() })
  const seen: unknown[] = []
  const handler = handle(reports, async (_, ctx) => {
    await ctx.progress('before')
    seen.push((await client.get(ctx.jobId))?.progress)
    await ctx.step('one', () => undefined)
  })
  const job = await settle(client.enqueue(reports, null))
  await settle(client.signal(job.id, 'early', null))
  await settle(client.worker({ handlers: [handler] }))
  await settle(job.result())
  await settle((await settle(client.replay(job.id, { resume: true }))).result())
  expect(seen).toEqual(['before', 'before'])
})
