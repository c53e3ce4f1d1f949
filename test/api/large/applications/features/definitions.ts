/**
 * A deployment that changes a job definition while its jobs sleep. The new definition has hooks, a timeout and a
 * schema. The jobs have their own queue and workers, because the rules depend on which version is running.
 */

import { defineJob, type HookInput, handle, type JobContext, PermanentError, retry } from 'holdfast'
import { z } from 'zod'
import { fc } from '../../../../support/fast-check.ts'
import type { Process } from '../environment.ts'
import { type Feature, type Setting, sometimes } from '../feature.ts'
import { POLL_MS, type Run } from '../run.ts'

/** What happens to a job after the deployment, and the hook and failure code that must follow. */
const FATES = {
  completes: null,
  throws: 'undo PERMANENT_ERROR',
  hangs: 'undo TIMEOUT',
  'is rejected by the schema': 'undo BAD_PAYLOAD',
  'misses its deadline': 'undo DEADLINE_EXCEEDED',
  'is cancelled': 'abandon CANCELLED',
  'is cancelled with its parent': 'abandon PARENT_FAILED',
} as const
type Fate = keyof typeof FATES

interface Deployment {
  readonly jobs: readonly { readonly fate: Fate; readonly isByName: boolean }[]
  readonly how: 'stop' | 'kill'
}

const queue = 'deployed'
const HOOKS = [defineJob<HookInput>('undo', { queue }), defineJob<HookInput>('abandon', { queue })] as const
/** The hanging job has its own type, because any other job could also reach a short timeout on a busy machine. */
const TIMEOUTS = { saga: 60_000, 'hanging-saga': 500 }
const TYPES = Object.keys(TIMEOUTS) as readonly (keyof typeof TIMEOUTS)[]
const before = (type: string) => defineJob<string>(type, { queue, retry: retry.none() })
const after = (type: keyof typeof TIMEOUTS) =>
  defineJob(type, {
    queue,
    retry: retry.none(),
    timeout: TIMEOUTS[type],
    input: z.string().refine((fate) => fate !== 'is rejected by the schema'),
    onDead: HOOKS[0],
    onCancelled: HOOKS[1],
  })
const DEADLINE_MS = 3_000
/** Another process may use its copy of the worker list for this long. */
const WORKER_LIST_MS = 1_100

async function saga(process: Process, fate: unknown, ctx: JobContext): Promise<void> {
  await ctx.sleep('nap', '1h')
  if (fate === 'throws') throw new PermanentError('declined')
  if (fate === 'hangs') await process.sleep(5_000, ctx.signal)
}

async function until(run: Run, holds: () => Promise<boolean>): Promise<void> {
  while (!run.isOver && !(await holds())) await run.sleep(POLL_MS)
}

async function operate(run: Run, { jobs, how }: Deployment, [old, next]: readonly [Process, Process]): Promise<void> {
  const { hf, environment } = run
  const options = { queues: [queue], lease: environment.lease, maxBlocked: 0 }
  const deadline = environment.now() + DEADLINE_MS
  const stored = []
  for (const { fate, isByName } of jobs) {
    const parent =
      fate === 'is cancelled with its parent' ? await hf.enqueue('gate', null, { queue, delay: '1h' }) : null
    const settings = { queue, ...(parent && { after: parent }), ...(fate === 'misses its deadline' && { deadline }) }
    const type = fate === 'hangs' ? 'hanging-saga' : 'saga'
    const { id } = await (isByName ? hf.enqueue(type, fate, settings) : hf.enqueue(before(type), fate, settings))
    stored.push({ id, fate, cancelId: parent?.id ?? id })
  }
  await old.hf.worker({
    ...options,
    handlers: TYPES.map((type) => handle(before(type), (fate, ctx) => saga(old, fate, ctx))),
  })
  await until(run, () => hf.stats(queue).then(({ counts }) => counts.queued + counts.running === 0))
  await (how === 'kill' ? old.kill() : old.hf.close())

  const calls: { readonly id: string; readonly text: string }[] = []
  const hooks = HOOKS.map((hook) =>
    handle(hook, ({ id, failure }) => void calls.push({ id, text: `${hook.type} ${failure.code}` })),
  )
  const worker = await next.hf.worker({
    ...options,
    handlers: [...TYPES.map((type) => handle(after(type), (fate, ctx) => saga(next, fate, ctx))), ...hooks],
  })
  await until(run, async () => (await hf.workers()).some(({ id }) => id === worker.id))
  await run.sleep(WORKER_LIST_MS)
  run.log('the new definition of saga is deployed')
  // On a slow machine, the deadline can pass before the deployment. No definition has the hook at that time.
  const isLate = environment.now() >= deadline

  for (const { id, fate, cancelId } of stored) {
    if (fate.startsWith('is cancelled')) await hf.cancel(cancelId)
    else if (fate !== 'misses its deadline') await hf.retryNow(id)
  }
  await until(run, async () => {
    await hf.maintain()
    const { counts } = await hf.stats(queue)
    return counts.waiting + counts.scheduled + counts.queued + counts.running + counts.retry_wait === 0
  })
  for (const { id, fate } of stored) {
    if (isLate && fate === 'misses its deadline') continue
    const expected = FATES[fate]
    const found = () => calls.filter((call) => call.id === id).map(({ text }) => text)
    for (let ms = 0; expected !== null && found().length === 0 && ms < 10_000; ms += POLL_MS) await run.sleep(POLL_MS)
    const detail = `a job that ${fate} ran the hooks [${found()}] instead of [${expected ?? ''}]`
    run.expect('a sleeping job gets the definition of a later deployment', `${found()}` === (expected ?? ''), detail)
    if (expected !== null) run.reached.add('a hook from a later deployment runs')
  }
  // The rules of other features allow only dead letters with a permanent error.
  await hf.purge(queue, { state: 'dlq' })
}

const deployment = fc.record({
  jobs: fc.array(fc.record({ fate: fc.constantFrom(...(Object.keys(FATES) as Fate[])), isByName: fc.boolean() }), {
    minLength: 1,
    maxLength: 4,
  }),
  how: fc.constantFrom<Deployment['how'][]>('stop', 'kill'),
})

const toSetting = ({ jobs, how }: Deployment): Setting => ({
  text: `a deployment (${how}) changes the definition of a sleeping job that ${jobs.map(({ fate }) => fate).join(', and of one that ')}`,
  operate: async (run) => {
    const start = () => run.environment.startProcess(run.connectOptions)
    const processes = [await start(), await start()] as const
    try {
      await operate(run, { jobs, how }, processes)
    } finally {
      await Promise.all(processes.map((process) => process.kill()))
    }
  },
})

export default { setting: sometimes(8, deployment.map(toSetting)) } satisfies Feature
