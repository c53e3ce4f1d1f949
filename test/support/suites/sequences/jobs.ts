/** The jobs that the suites for sequences share. An input such as 'a2' is the second job of the sequence 'a'. */
import type { StandardSchemaV1 } from '@standard-schema/spec'
import { defineJob, type Holdfast, handle } from 'holdfast'
import { expect } from 'vitest'

export const sequence = (name: string): string => name.charAt(0)
export const entry = defineJob<string>('entry', { sequence })

/** The same job type with an asynchronous schema, which rejects inputs that end with '!'. */
export function validatedAfter(ready: Promise<unknown>) {
  const validate = (value: unknown) =>
    ready.then(() => (String(value).endsWith('!') ? { issues: [{ message: 'invalid' }] } : { value: String(value) }))
  const input: StandardSchemaV1<string> = { '~standard': { version: 1, vendor: 'test', validate } }
  return defineJob('entry', { input, sequence })
}

export const enqueueAll = async (hf: Holdfast, ...names: string[]): Promise<string[]> =>
  (await hf.enqueueMany(names.map((input) => ({ job: entry, input })))).map(({ id }) => id)

/** Runs the entries, and returns their inputs in the order in which they started. */
export async function runEntries(hf: Holdfast): Promise<string[]> {
  const started: string[] = []
  await hf.runUntilEmpty({ handlers: [handle(entry, (name) => started.push(name))], concurrency: 1, prefetch: 0 })
  return started
}

export const invalid = (field: string, text: string) => ({
  code: 'INVALID_ARGUMENT',
  details: { field },
  message: expect.stringContaining(text),
})
