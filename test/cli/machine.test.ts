/** `holdfast machine` exports the state machine that the engine runs, and can highlight the path of one job. */
import { join } from 'node:path'
import { connect, defineJob, handle, retry } from 'holdfast'
import { beforeAll, describe, expect, it } from 'vitest'
import { createMachine } from 'xstate'
import { TRANSITIONS } from '#dist/src/core/job-machine.js'
import { runInProcess, temporaryFolder } from '../support/cli.ts'
import { silent } from '../support/silent.ts'

const url = `sqlite:${join(temporaryFolder(), 'jobs.db')}`
let id = ''

beforeAll(async () => {
  const hf = await connect(url, { logger: silent })
  const contract = defineJob('flaky', { retry: retry.immediate(3) })
  ;({ id } = await hf.enqueue(contract, null))
  const run = (_: unknown, { attempt }: { attempt: number }) => {
    if (attempt < 3) throw new Error('not yet')
  }
  await hf.runUntilEmpty({ handlers: [handle(contract, run)] })
  await hf.close()
})

async function printed(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runInProcess(['machine', ...args], { HOLDFAST_URL: url })
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  return stdout
}

describe('machine', () => {
  it('--format xstate has the same transitions as the engine', async () => {
    for (const args of [[], [id]]) {
      const machine = createMachine(JSON.parse(await printed(...args, '--format', 'xstate')))
      const moves = Object.entries(machine.states).map(([state, { transitions }]) => [
        state,
        Object.fromEntries([...transitions].map(([event, [move]]) => [event, move?.target?.[0]?.key])),
      ])
      expect(Object.fromEntries(moves)).toEqual(TRANSITIONS)
    }
  })

  it('prints Mermaid with the transitions of a job highlighted and counted', async () => {
    expect(await printed()).toMatch(/^stateDiagram-v2\n {2}\[\*\] --> waiting: hold\n/)
    const text = await printed(id)
    expect(text).toContain('running --> retry_wait: retry × 2\n')
    expect(text).toContain('running --> completed: complete\n')
    expect(text).toMatch(/class queued,running,retry_wait,completed way\n$/)
  })

  it('--format svg draws every state and highlights the path of a job', async () => {
    const [plain, own] = [await printed('--format', 'svg'), await printed(id, '--format', 'svg')]
    for (const state of Object.keys(TRANSITIONS)) expect(plain).toContain(`>${state}</text>`)
    expect(plain).not.toContain('stroke-width="3"')
    expect(own.match(/<rect [^>]*stroke-width="3"/g)).toHaveLength(5)
  })

  it('rejects an unknown format and lists the valid ones', async () => {
    const { code, stderr } = await runInProcess(['machine', '--format', 'png'])
    expect(code).toBe(2)
    expect(stderr).toContain('mermaid, svg, xstate; got png')
  })
})
