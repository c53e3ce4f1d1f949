/**
 * A saga of nested sub-jobs that all have hooks. Each level charges in a step. At the bottom, one sub-job makes a slow
 * booking that ignores its abort signal, while another fails. The operator then replays the job with `resume`.
 */
import { defineJob, type HookInput, handle, isHoldfastError, type JobContext, PermanentError, retry } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Statement } from '../feature.ts'
import { groupBy, POLL_MS, type Run } from '../run.ts'
import { forcedIds } from './cancel.ts'
import { checkpointOwner, requestReplay } from './replay.ts'

export interface Booking {
  /** The ids of the callers, outermost first. */
  readonly callers: readonly string[]
  /** The position in the outermost job. It is the same in a replay. */
  readonly path: string
  /** A number is the count of further levels above the two jobs at the bottom. */
  readonly role: number | 'slow' | 'payment'
  readonly fails: boolean
}

const options = { retry: retry.fixed(100, 300), maxCrashes: 100 }
const undo = defineJob<HookInput<Booking>>('undo-booking', { ...options, queue: 'hooks' })
export const booking = defineJob<Booking>('booking', { ...options, queue: 'bookings', onDead: undo, onCancelled: undo })

/** Shorter than the grace period of an aborted handler. */
const BOOKING_MS = 1_500
/** If a worker is killed before it has enqueued a hook job, maintenance enqueues the job later. */
const PATIENCE_MS = 60_000

export const bookings = perRun(() => ({
  /** A resumed replay cannot continue a sub-job that was purged. */
  isPurged: false,
  /** The first job that reached each statement. Only that job's payment fails. */
  firstIds: new Map<string, string>(),
  charges: [] as { readonly kind: 'called' | 'resolved'; readonly root: string; readonly path: string }[],
  /** The slow bookings, with the ids of their jobs and callers, and the position in the history at which they ended. */
  ended: [] as { readonly ids: readonly string[]; readonly position: number }[],
  hookStarts: new Map<string, number>(),
  /** The jobs that need a hook, because they were cancelled or their handler has started and never returned. */
  failed: new Set<string>(),
}))

/** The input of a hook has the first id, which all the jobs of a redrive share. Null after a lost lease. */
export const failedRecordId = async (run: Run, { recordId }: JobContext): Promise<string | null> =>
  (await run.hf.get(recordId))?.hookOf?.id ?? null

export function onHookStart(run: Run, id: string): void {
  const { hookStarts } = bookings(run)
  if (!hookStarts.has(id)) hookStarts.set(id, run.history.length)
}

/** Returns false if a sub-job has failed. */
async function callNext(ctx: JobContext, name: string, from: Booking & { readonly role: number }): Promise<boolean> {
  const roles: Booking['role'][] = from.role === 0 ? ['slow', 'payment'] : [from.role - 1]
  const callers = [...from.callers, ctx.recordId]
  const inputs = roles.map((role) => ({ ...from, role, callers, path: `${from.path}/${role}` }))
  try {
    await ctx.invokeMany(name, booking, inputs)
    return true
  } catch (error) {
    if (isHoldfastError(error) && error.code === 'INVOKE_FAILED') return false
    throw error
  }
}

async function runBooking(run: Run, input: Booking, ctx: JobContext): Promise<void> {
  const { charges, ended, failed } = bookings(run)
  const { callers, path, role, fails } = input
  const [root = ctx.recordId] = callers
  const name = run.label(ctx.recordId, 'booking')
  failed.add(ctx.recordId)
  await ctx.step('charge', () => {
    run.log(`${name} charges for ${path} of ${run.label(root)}`)
    charges.push({ kind: 'called', root, path })
  })
  charges.push({ kind: 'resolved', root, path })
  if (role === 'slow')
    await ctx.step('book', async () => {
      await run.sleep(BOOKING_MS)
      ended.push({ ids: [...callers, ctx.recordId], position: run.log(`${name} has booked`) })
    })
  else if (role === 'payment' ? fails : !(await callNext(ctx, 'next', { ...input, role })))
    throw new PermanentError('outage')
  failed.delete(ctx.recordId)
}

const saga = fc.record({ levels: fc.constantFrom(0, 1, 2), delayMs: fc.constantFrom(0, 500) }).map(
  ({ levels, delayMs }): Statement => ({
    lines: [`books through ${levels} level(s) of sub-jobs, and fails once; replay after ${delayMs} ms with resume`],
    execute: async ({ run, ctx, execution, path }) => {
      const { firstIds } = bookings(run)
      const firstId = firstIds.get(`${execution.work} ${path}`) ?? ctx.recordId
      firstIds.set(`${execution.work} ${path}`, firstId)
      if (await callNext(ctx, path, { callers: [], path, role: levels, fails: firstId === ctx.recordId })) return
      requestReplay(run, execution, delayMs, true)
      throw new PermanentError('outage')
    },
  }),
)

function checkOrder(run: Run): void {
  const { ended, hookStarts } = bookings(run)
  // The handler of a job that was cancelled with force, or whose worker was killed, outlives its lease.
  if (run.wasAnyWorkerKilled) return
  for (const { ids, position } of ended.filter(({ ids }) => !ids.some((id) => forcedIds(run).has(id))))
    for (const id of ids.filter((each) => hookStarts.has(each))) {
      const isInOrder = position < (hookStarts.get(id) ?? 0)
      run.expect('a hook starts after the sub-jobs have stopped', isInOrder, `${run.label(id)} was undone too early`)
      run.reached.add('a hook undoes the booking of a sub-job')
    }
}

function checkCharges(run: Run): void {
  const { charges, isPurged } = bookings(run)
  if (isPurged) return
  for (const [name, events] of groupBy(
    charges,
    ({ root, path }) => `${path} of ${run.label(checkpointOwner(run, root))}`,
  )) {
    const stored = events.findIndex(({ kind }) => kind === 'resolved')
    const isRepeated = stored >= 0 && events.slice(stored).some(({ kind }) => kind === 'called')
    run.expect('a resumed replay repeats no step of a sub-job', !isRepeated, `${name} was charged twice`)
    if (new Set(events.map(({ root }) => root)).size > 1) run.reached.add('a replay resumes a sub-job')
  }
}

export default {
  statement: { weight: 2, arbitrary: () => saga },
  handlers: (run) => [
    handle(booking, (input, ctx) => runBooking(run, input, ctx)),
    handle(undo, async (_, ctx) => {
      const id = await failedRecordId(run, ctx)
      if (id === null) return
      run.log(`${undo.type} of ${run.label(id)} runs`)
      onHookStart(run, id)
    }),
  ],
  check: async (run) => {
    const { failed, hookStarts } = bookings(run)
    for (const id of failed) {
      for (let ms = 0; !hookStarts.has(id) && ms < PATIENCE_MS; ms += POLL_MS) await run.sleep(POLL_MS)
      run.expect('no hook is lost', hookStarts.has(id), `${run.label(id)} failed, but its hook did not run`)
    }
    checkOrder(run)
    checkCharges(run)
  },
} satisfies Feature
