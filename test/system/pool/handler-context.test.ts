/** Checks that a handler's `ctx` behaves the same inline, in a thread and in a process. */

import { connect, defineJob, handle, inThread, type JobContext } from 'holdfast'
import { beforeAll, describe, expect, it } from 'vitest'
import { handlerUrl } from '../../support/thread-pool.ts'

interface Report {
  readonly errors: Readonly<Record<string, unknown>>
  readonly isSpreadable: boolean
}

const probe = defineJob('probe')
const module = handlerUrl('context-probe.mjs')

async function reportFrom(place: 'inline' | 'thread' | 'process'): Promise<Report> {
  const run: (input: unknown, ctx: JobContext) => unknown = (await import(module.href)).default
  const hf = await connect('memory:')
  try {
    const handler = place === 'inline' ? handle(probe, run) : inThread(probe, module, { isolation: place })
    await hf.worker({ handlers: [handler], concurrency: 1 })
    return (await (await hf.enqueue(probe, null)).result()) as Report
  } finally {
    await hf.close()
  }
}

describe.each(['thread', 'process'] as const)('the context in a %s', (place) => {
  let report: Report

  beforeAll(async () => {
    report = await reportFrom(place)
  })

  it('rejects an invalid enqueue with the same code, message and details as inline', async () => {
    const { errors } = await reportFrom('inline')
    for (const error of Object.values(errors)) expect(error).toMatchObject({ name: 'HoldfastError' })
    expect(report.errors).toEqual(errors)
  })

  it('keeps its members when it is spread', () => {
    expect(report.isSpreadable).toBe(true)
  })
})
