/** The machine of `handlers/machines/errand.mjs`, and helpers for the tests of durable actors. */
import type { Holdfast, JobRecord, JobState } from 'holdfast'
import { type DurableActor, durableActor, handleMachine, type MachineDefinition } from 'holdfast/xstate'
import { type AnyActorLogic, fromPromise } from 'xstate'
import { eventually, within } from './event.ts'

export const ERRAND_MODULE = new URL('./handlers/machines/errand.mjs', import.meta.url)
export const errand: MachineDefinition = (await import(ERRAND_MODULE.href)).errand
export const handlers = [handleMachine(errand)]

export const withWork = (work: AnyActorLogic | (() => Promise<unknown>)) =>
  handleMachine(errand, { actors: { work: typeof work === 'function' ? fromPromise(work) : work } })

export async function startErrand(hf: Holdfast, mode: string, key = 'k', definition = errand): Promise<DurableActor> {
  const actor = durableActor(hf, definition, key)
  await actor.start()
  await actor.send({ type: 'RUN', mode })
  return actor
}

export const logWhenIdle = async (actor: DurableActor): Promise<unknown[]> =>
  (
    await within(
      actor.waitFor((snapshot) => snapshot.matches('idle')),
      'the idle state',
    )
  ).context.log

/** Waits for the job of a task, or for its result message. */
export const taskIn = (hf: Holdfast, state: JobState): Promise<JobRecord> =>
  eventually(async () => (await hf.list({ state })).jobs.find(({ entity }) => entity?.task), `a ${state} task`)

/** Waits until a promise with the mode `hang` was called, and returns the id of its job. */
export async function hangingTask(hf: Holdfast): Promise<string> {
  const { id } = await taskIn(hf, 'running')
  await eventually(async () => (await hf.get(id))?.progress, 'the start of the promise')
  return id
}
