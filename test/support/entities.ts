/** The entity of `handlers/entities/notes.mjs`, and helpers for the tests of entities. */
import type { EntityDefinition, EntityRef, Holdfast, InlineEntityHandler, JobContract } from 'holdfast'
import { onTestFinished } from 'vitest'
import { memoryStore } from './suites/backends/memory.ts'
import { Harness } from './suites/harness.ts'

export const entityModule = (name: string): URL => new URL(`./handlers/entities/${name}`, import.meta.url)

const module = await import(entityModule('notes.mjs').href)
export const notes: EntityDefinition<unknown[]> = module.notes
export const notesHandler: InlineEntityHandler<unknown[]> = module.default
export const double: JobContract<number> = module.double

const store = memoryStore()

/** For behaviour that does not depend on the store. */
export async function memoryHarness(): Promise<Harness> {
  const harness = new Harness(await store.open())
  onTestFinished(() => harness.close())
  return harness
}

/** Sends a message and returns its reply. */
export const ask = async (ref: EntityRef, type: string, message: unknown = null): Promise<unknown> =>
  (await ref.send(type, message)).result()

export const timerJobs = async (hf: Holdfast) =>
  (await hf.list({ state: 'scheduled' })).jobs.filter(({ sequence }) => sequence === undefined)

/** Returns everything that the handlers of `notes` can change for the key `k`. The worker must be running. */
export async function changesIn(hf: Holdfast) {
  const copy = hf.entity(notes, 'copy')
  for (const { id } of (await copy.messages()).jobs) await hf.result(id)
  const timers = (await timerJobs(hf)).map(({ entity }) => entity?.timer?.name).sort()
  return { state: await hf.entity(notes, 'k').state(), timers, sent: await copy.state() }
}
