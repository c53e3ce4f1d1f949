/** Machines from the application's own copy of XState, which is not the copy that Holdfast imports. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { connect, defineJob, handle } from 'holdfast'
import { defineMachine, durableActor, fromJob, handleMachine, jobContext, testMachine } from 'holdfast/xstate'
import { expect, onTestFinished, test } from 'vitest'
import { createMachine as createMachine4 } from 'xstate-4'
import { createMachine as createMachine518 } from 'xstate-5.18'
import { assign, createMachine, fromPromise, setup } from 'xstate-5.19'
import { temporaryFolder } from '../../support/cli.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const folder = temporaryFolder()

test('the type tests of machines compile with XState 5.19', () => {
  const packages = {
    holdfast: '.',
    xstate: 'node_modules/xstate-5.19',
    vitest: 'node_modules/vitest',
    '@types': 'node_modules/@types',
  }
  mkdirSync(join(folder, 'node_modules'))
  for (const [name, path] of Object.entries(packages))
    symlinkSync(join(ROOT, path), join(folder, 'node_modules', name), 'junction')
  copyFileSync(join(ROOT, 'test/api/types/machines.test.ts'), join(folder, 'app.mts'))
  const flags = '--noEmit --strict --noUncheckedIndexedAccess --skipLibCheck --types node --module nodenext'.split(' ')
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  const { stdout, status } = spawnSync(process.execPath, [compiler, ...flags, 'app.mts'], {
    cwd: folder,
    encoding: 'utf8',
  })
  expect({ stdout, status }).toEqual({ stdout: '', status: 0 })
})

test('a machine of XState 5.19 runs jobs and promises', async () => {
  const double = defineJob<number, number>('double')
  const machine = setup({
    actors: { double: fromJob(double), identify: fromPromise(async ({ self }) => jobContext(self).jobId) },
  }).createMachine({
    initial: 'job',
    states: {
      job: {
        invoke: {
          src: 'double',
          input: 21,
          onDone: { target: 'promise', actions: assign(({ event }) => ({ doubled: event.output })) },
        },
      },
      promise: { invoke: { src: 'identify', onDone: 'done' } },
      done: { type: 'final' },
    },
  })
  const definition = defineMachine('own-copy', machine)
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  await hf.worker({ handlers: [handleMachine(definition), handle(double, (value) => value * 2)] })
  const actor = durableActor(hf, definition, 'a')
  await actor.start()
  expect((await actor.waitFor(({ status }) => status === 'done')).context).toEqual({ doubled: 42 })
})

test('a failed async action of XState 5.19 fails its event', async () => {
  const machine = createMachine({ on: { GO: { actions: () => Promise.reject(new Error('declined')) } } })
  const instance = await testMachine(defineMachine('async', machine))
  await expect(instance.send({ type: 'GO' })).rejects.toThrow('declined')
})

test.each([
  ['XState 4', createMachine4({ id: 'old', predictableActionArguments: true })],
  ['an XState version before 5.19', createMachine518({ id: 'old' })],
])('rejects a machine of %s, also as a child', (version, old) => {
  const error = expect.objectContaining({
    code: 'UNSUPPORTED',
    message: expect.stringContaining(`'old' was created with ${version}`),
  })
  expect(() => defineMachine('old', old as never)).toThrow(error)
  const parent = defineMachine('parent', createMachine({ invoke: { src: 'child' } }))
  expect(() => handleMachine(parent, { actors: { child: old as never } })).toThrow(error)
})
