// The jobs that a run adds to the stress workload: workflows, sub-jobs, entities, ticks and transactional steps.
import { randomInt } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { now, openJournal } from '../../stress/journal.mjs'
import { report } from '../hosts/program.mjs'

export const STEPS = ['reserve', 'ship']
export const SUB_JOBS = 3
export const ACCOUNTS = 2
/** Long enough that most faults interrupt some handler. */
const WORK_MS = 400
const STATEMENT_MS = 600
/** In a Cluster of three, these names put a sub-job and an audit on another primary than the caller and the cart. */
const QUEUES = { child: 'parts', audit: 'audits' }
export const TABLES = `CREATE TABLE ledger (number int);
  CREATE TABLE account AS SELECT id, 0 AS bookings FROM generate_series(0, ${ACCOUNTS - 1}) AS id`

export function defineFeatures({ defineEntity, defineJob, retry }) {
  // No number of faults may dead-letter a job.
  const optionsOf = (name) => ({ queue: QUEUES[name] ?? name, retry: retry.fixed(100, '1s'), maxCrashes: 100 })
  const job = (name) => defineJob(name, optionsOf(name))
  const entity = (name) => defineEntity(name, { ...optionsOf(name), initial: () => [] })
  return {
    ...Object.fromEntries(['workflow', 'caller', 'child', 'booking', 'tick'].map((name) => [name, job(name)])),
    cart: entity('cart'),
    audit: entity('audit'),
  }
}

/** Returns the handlers, and the listener for the `completed` event of their worker. */
export function featureHandlers(holdfast, folder) {
  const { handle, handleEntity } = holdfast
  const { workflow, caller, child, booking, tick, cart, audit } = defineFeatures(holdfast)
  const note = Object.fromEntries([...STEPS, 'ticks'].map((name) => [name, openJournal(folder, name)]))
  const startedTicks = new Map()
  const handlers = [
    // Each execution of a step has another result, so a repeated step shows.
    handle(workflow, async (number, ctx) => {
      const [from, results] = [now(), []]
      for (const step of STEPS) {
        results.push(await ctx.step(step, () => sleep(WORK_MS, randomInt(2 ** 40))))
        note[step](number, results.at(-1), from, now())
        if (step === STEPS[0]) await ctx.sleep('pause', '2s')
      }
      return results
    }),
    handle(caller, (number, ctx) => ctx.invokeMany('parts', child, partsOf(number), { concurrency: 2 })),
    // A caller outlasts the interval of its producer, so every failover finds one that is waiting.
    handle(child, (part) => sleep(3 * WORK_MS, part)),
    handle(booking, (number, ctx) =>
      ctx.transaction('book', async (tx) => {
        await tx.query('UPDATE account SET bookings = bookings + 1 WHERE id = $1', [number % ACCOUNTS])
        report('locked')
        // A host can vanish during a statement or between two, and the server notices that in different ways.
        await tx.query(`SELECT pg_sleep(${STATEMENT_MS / 1_000})`)
        await sleep(WORK_MS / 2)
        await tx.query('INSERT INTO ledger VALUES ($1)', [number])
      }),
    ),
    handle(tick, (_, ctx) => void startedTicks.set(ctx.jobId, { tick: Number(ctx.scheduledFor), from: now() })),
    handleEntity(cart, {
      async add(number, ctx) {
        await sleep(WORK_MS / 4)
        ctx.state.push(number)
        ctx.send(audit, ctx.key, 'add', number)
      },
    }),
    handleEntity(audit, { add: (number, ctx) => void ctx.state.push(number) }),
  ]
  function onCompleted({ jobId }) {
    const started = startedTicks.get(jobId)
    if (started !== undefined) note.ticks(started.tick, 0, started.from, now())
  }
  return { handlers, onCompleted }
}

export const partsOf = (number) => Array.from({ length: SUB_JOBS }, (_, index) => number * SUB_JOBS + index)

/** Each worker has a queue of its own, which shows whether that worker has recovered. */
export const defineProbe = ({ defineJob }, worker) => defineJob('probe', { queue: `probe-${worker}` })
