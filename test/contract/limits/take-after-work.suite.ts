/** Tests that a take never drops a handler that has done other work. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, handle, inThread } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { expectEventually } from '../../support/expect-eventually.ts'
import takeAfterWork, { quota } from '../../support/handlers/takes-after-work.mjs'
import type { SuiteContext } from '../../support/suites/harness.ts'

const MODULE = new URL('../../support/handlers/takes-after-work.mjs', import.meta.url)
const JOBS = [defineJob('plain'), defineJob('flow', { workflow: true })]
const SHAPES = ['catches', 'replaces the error', 'catches in a step', 'goes on to a step']
const PLACES = ['inline', 'thread', 'process'] as const

export function takeAfterWorkSuite({ harness }: SuiteContext): void {
  /** Runs each shape as a plain job and as a workflow, while the limit is paused. */
  async function start(where: (typeof PLACES)[number], shapes: readonly string[], pause: string, jobs = JOBS) {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-takes-'))
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
    const hf = await harness().connect()
    await hf.pauseLimit(quota, { for: pause })
    const entries = jobs.flatMap((job) =>
      shapes.map((shape) => ({
        job,
        input: { shape, file: join(folder, job.type + shape) },
        options: { maxAttempts: 1 },
      })),
    )
    const handles = await hf.enqueueMany(entries)
    const handlers = jobs.map((job) =>
      where === 'inline' ? handle(job, takeAfterWork) : inThread(job, MODULE, { isolation: where }),
    )
    await harness().worker(hf, { handlers, concurrency: 1 })
    return {
      hf,
      logs: () => entries.map(({ input }) => readFileSync(input.file, 'utf8').trim().split('\n').join()),
      jobs: () => Promise.all(handles.map(({ id }) => hf.get(id))),
      finish: () => hf.resumeLimit(quota).then(() => Promise.all(handles.map((job) => job.result()))),
    }
  }

  it.each(PLACES)('waits in memory, and repeats nothing (%s)', async (where) => {
    const { hf, logs, jobs, finish } = await start(where, ['catches'], '4m', JOBS.slice(0, 1))
    await expectEventually(() => hf.limitUsage(quota)).toMatchObject({ waiting: 1 })
    expect(await jobs()).toMatchObject([{ state: 'running' }])
    expect(await finish()).toEqual(['called'])
    expect(logs()).toEqual(['acquire,release'])
  })

  it.each(PLACES)('ends a long wait with a Snooze, whatever the handler does with it (%s)', async (where) => {
    const { hf, logs, jobs, finish } = await start(where, SHAPES, '1d')
    const forAll = <T>(value: T): T[] => Array(JOBS.length * SHAPES.length).fill(value)
    await expectEventually(jobs).toMatchObject(forAll({ state: 'scheduled', attempts: 0 }))
    expect(logs()).toEqual(forAll('acquire,Snooze,release'))
    expect(await hf.limitUsage(quota)).toMatchObject({ waiting: 8 })
    expect(await finish()).toEqual(forAll('called'))
    expect(logs()).toEqual(forAll('acquire,Snooze,release,acquire,release'))
  })

  it.each(PLACES.slice(0, 2))('suspends a take that follows only steps (%s)', async (where) => {
    const { logs, jobs, finish } = await start(where, ['takes after steps'], '4m')
    await expectEventually(jobs).toMatchObject([{ state: 'scheduled' }, { state: 'scheduled' }])
    expect([await finish(), logs()]).toEqual([
      ['called', 'called'],
      ['a', 'a'],
    ])
  })
}
