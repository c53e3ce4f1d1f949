/** Tests that every way to create a job stores its label, and that a label follows the job's input. */
import { defineJob, type Holdfast, handle, inThread, type ListOptions, PermanentError } from 'holdfast'
import { expect, it } from 'vitest'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const label = (file: string) => `File ${file}`
const convert = defineJob<string>('convert', { queue: 'media', label })
const CHILDREN = new URL('../../../support/handlers/labelled-children.mjs', import.meta.url)

const labels = async (hf: Holdfast, options?: ListOptions) =>
  (await hf.list({ order: 'oldest', ...options })).jobs.map((job) => job.label)

export function labelSuite({ harness }: SuiteContext): void {
  it('labels single, bulk, debounced and scheduled jobs, and searches the labels as text', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(convert, 'Ü 5%')
    await hf.enqueueMany([
      { job: convert, input: 'bulk' },
      { job: convert, input: 'none', options: { label: null } },
    ])
    for (const file of ['old', 'new']) await hf.enqueue(convert, file, { debounce: { key: 'k', wait: '1h' } })
    await hf.schedule('nightly', convert, 'tick', { every: '1d' })
    await hf.runSchedule('nightly')
    await hf.enqueue('convert', 1, { queue: 'media', label: 'By name' })
    expect(await labels(hf)).toEqual(['File Ü 5%', 'File bulk', undefined, 'File new', 'File tick', 'By name'])
    for (const text of ['e ü', '%']) expect(await labels(hf, { label: text })).toEqual(['File Ü 5%'])
    expect(await hf.get(id)).toMatchObject({ label: 'File Ü 5%', metadata: null })
  })

  it('labels the jobs and sub-jobs of a thread', async () => {
    const hf = await harness().connect()
    const parent = defineJob('parent')
    await hf.enqueue(parent, null)
    await hf.runUntilEmpty({ handlers: [inThread(parent, CHILDREN)] })
    expect((await labels(hf, { queue: 'media' })).sort()).toEqual(['File enqueued', 'File first', 'File second'])
  })

  it('passes a label on to hooks and replays, and never keeps it for another input', async () => {
    const hf = await harness().connect()
    const cleanUp = defineJob('clean-up')
    const upload = defineJob<string>('upload', { label, onDead: cleanUp })
    const { id } = await hf.enqueue(upload, 'a')
    await hf.update(id, { metadata: { tenant: 1 } })
    expect(await labels(hf)).toEqual(['File a'])
    await hf.update(id, { input: 'b' })
    expect(await labels(hf)).toEqual([undefined])
    await hf.update(id, { job: upload, input: 'c' })
    await hf.runUntilEmpty({
      handlers: [handle(upload, () => Promise.reject(new PermanentError('no'))), handle(cleanUp, () => 1)],
    })
    await hf.replay(id)
    await hf.replay(id, { input: 'd' })
    expect(await labels(hf, { metadata: { tenant: 1 } })).toEqual(['File c', 'File c', 'File c', undefined])
  })

  it('keeps both of two concurrent updates of the label and the metadata', async () => {
    const hf = await harness().connect()
    const updates = [{ metadata: { tenant: 'Ü }' } }, { job: convert, input: 'new' }]
    for (const changes of [updates, [...updates].reverse()]) {
      const { id } = await hf.enqueue(convert, 'old', { metadata: { tenant: 'old' } })
      await Promise.all(changes.map((change) => hf.update(id, change)))
      expect(await hf.get(id)).toMatchObject({ input: 'new', label: 'File new', metadata: { tenant: 'Ü }' } })
    }
  })

  it('shortens and cleans any text, and rejects a label that is not text', async () => {
    const hf = await harness().connect()
    await hf.enqueue(convert, 'a\0\n\ud800b')
    await hf.enqueue(convert, 'x'.repeat(10_000))
    const invalid = { code: 'INVALID_ARGUMENT', details: { field: 'label' } }
    for (const broken of [() => 7 as never, () => JSON.parse('{')])
      await expect(hf.enqueue(defineJob('bad', { label: broken }), 1)).rejects.toMatchObject(invalid)
    expect(() => defineJob('bad', { label: 'text' as never })).toThrow('expected a function')
    expect(() => defineJob('bad', { onDead: defineJob('hook', { label: String }) })).toThrow('inherits the label')
    expect(await labels(hf)).toEqual(['File a b', `File ${'x'.repeat(194)}…`])
  })
}
