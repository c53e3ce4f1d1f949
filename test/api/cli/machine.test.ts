/** `holdfast machine` exports the state machine that the engine runs, and can highlight the path of one job. */
import { join } from 'node:path'
import { connect, defineJob, handle, retry } from 'holdfast'
import { beforeAll, describe, expect, it } from 'vitest'
import { type AnyStateNode, createMachine } from 'xstate'
import { TRANSITIONS } from '#dist/src/core/job-machine.js'
import { MARKUP, order, tangle } from '../../support/chart-machines.mjs'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'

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

describe('machine --module', () => {
  const MODULE = ['--module', 'test/support/chart-machines.mjs']
  const exported = (name: string, format: string) => printed(...MODULE, '--export', name, '--format', format)
  const structureOf = (node: AnyStateNode): object => ({
    ...{ id: node.id, type: node.type, history: node.history, initial: node.config.initial },
    invokes: node.invoke.map(({ id, src }) => [id, src]),
    transitions: [...node.transitions.values(), node.always ?? []]
      .flat()
      .map(({ eventType, target, guard, actions }) => [eventType, target?.map(({ id }) => id), !guard, actions.length]),
    states: Object.values(node.states).map(structureOf),
  })

  it.each([order, tangle])(
    '--format xstate has the structure of $name, without its context',
    async ({ name, machine }) => {
      const text = await exported(name, 'xstate')
      expect(structureOf(createMachine(JSON.parse(text)).root)).toEqual(structureOf(machine.root))
      expect(text).not.toContain('private-name')
    },
  )

  it('prints nested and parallel states as Mermaid, and finds the only machine of a module', async () => {
    const text = await printed('--module', 'examples/order-machine/order.mjs')
    expect(text).toContain(`
  state "preparing" as s3 {
    state "parcel" as s4 {
      state "packing" as s5
      [*] --> s5
      state "packed" as s6
      s6 --> [*]
    }
    --
    state "invoice" as s7 {`)
    expect(text).toContain('\n  s5 --> s6: PACK\n')
  })

  it.each([
    ['mermaid', '"last (deep history)"', '#60;img src'],
    ['svg', '>H* last</text>', '&#60;img src'],
  ])('--format %s shows history states and guards, and escapes names', async (format, history, escaped) => {
    const text = await exported('tangle', format)
    for (const part of [history, escaped, '[not(isLocked)]']) expect(text).toContain(part)
    expect(text).not.toContain(MARKUP.slice(0, 4))
  })

  it('gives Mermaid a visible start for a transition from a state to its descendant', async () => {
    expect(await exported('tangle', 'mermaid')).toMatch(/"\(all of editing\)" as s1_all\n.*s1_all --> s2: RESTART/s)
  })

  it('accepts the handler of a machine', async () => {
    expect(await exported('default', 'svg')).toBe(await exported('order', 'svg'))
  })

  it.each([
    [MODULE, /--export: expected one of .*tangle.*; got nothing/],
    [[...MODULE, '--export', 'MARKUP'], /got MARKUP/],
    [[...MODULE, 'some-id'], /either a job ID or --module/],
    [['--export', 'order'], /--export needs --module/],
    [['--module', 'examples/order-machine/services.mjs'], /expected an export from createMachine/],
    [['--module', 'absent.mjs'], /does not exist/],
  ])('rejects %j', async (args, message) => {
    expect(await runInProcess(['machine', ...args])).toMatchObject({ code: 2, stderr: expect.stringMatching(message) })
  })
})
