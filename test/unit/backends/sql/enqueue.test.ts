/** Tests enqueues that conflict with a job which is deleted before the next statement can look it up. */
import { expect, it } from 'vitest'
import { enqueue } from '#dist/src/backends/sql/jobs/enqueue.js'
import type { AtomicStep, Plan, Step, StepResult } from '#dist/src/backends/sql/plan.js'
import { job } from '../../../support/sqlite/support.ts'

// Guarantees: P13.

/** Runs an enqueue plan on a fake store. The first `refusals` inserts conflict, and every read returns nothing. */
function play(request: Parameters<typeof enqueue>[0], refusals: number) {
  const statements: string[] = []
  let left = refusals
  const answer = (step: Step): StepResult => {
    statements.push(step.name)
    const isRefused = step.name === 'job_enqueue' && left > 0
    if (isRefused) left -= 1
    return step.kind === 'write' ? { written: step.rows.map(() => !isRefused), now: 1_000 } : []
  }
  const follow = <T>(plan: Plan<T>): T => {
    let next = plan.next()
    while (next.done !== true) {
      const step: Step | AtomicStep = next.value
      next = plan.next(step.kind === 'atomic' ? { value: follow(step.plan()) } : answer(step))
    }
    return next.value
  }
  return { ...follow(enqueue(request)), statements }
}

it('retries when an idempotency key was freed in the meantime, up to a limit', () => {
  const jobs = [job('a', { idempotencyKey: 'k' })]
  const { results, statements } = play({ jobs, resend: false }, 1)
  expect(results).toEqual([{ outcome: 'created', id: 'mail/a', state: 'queued' }])
  expect(statements.filter((name) => name === 'job_enqueue').length).toBe(2)
  expect(() => play({ jobs, resend: false }, 100)).toThrow(/corrupt index/)
})

it('does not recreate a resent job that has already run and been deleted', () => {
  const { results, statements } = play({ jobs: [job('a'), job('b')], resend: true }, 1)
  expect(results).toEqual(['a', 'b'].map((id) => ({ outcome: 'created', id: `mail/${id}`, state: 'queued' })))
  expect(statements.filter((name) => name === 'job_enqueue').length).toBe(1)
})
