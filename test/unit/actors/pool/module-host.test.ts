/** Tests how a module host handles runs when no thread or process can be created. */
import { expect, test } from 'vitest'
import { DevicePool } from '#dist/src/actors/pool/device-pool.js'
import { LostSlots } from '#dist/src/actors/pool/lost-slots.js'
import { ModuleFailures } from '#dist/src/actors/pool/module-failures.js'
import { ModuleHost } from '#dist/src/actors/pool/module-host.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { recorder, task } from '../../../support/thread-pool.ts'

test('releases the runs for which no thread or process can be created, and frees their devices', async () => {
  const devices = new DevicePool({ gpu: ['0', '1'] })
  const moduleFailures = new ModuleFailures(systemTimers, () => undefined)
  const host = new ModuleHost({
    ...{ isolation: task(null).isolation, isDedicated: true, limit: 2, timers: systemTimers, moduleFailures },
    ...{ devices, footprint: { gpu: 1 }, lost: new LostSlots(), warn: () => {}, onIdleCrash: () => {} },
    createMember: () => {
      throw new Error('spawn EAGAIN')
    },
  })
  const outcomes = await Promise.all(
    Array.from({ length: 5 }, (_, n) => host.run(0, task(n), recorder().services).outcome),
  )
  const failure = { code: 'HANDLER_MODULE_INVALID', message: 'a handler thread could not be started: spawn EAGAIN' }
  expect(outcomes).toEqual(Array(5).fill({ kind: 'unloaded', failure }))
  expect(devices.isAvailable({ gpu: 2 })).toBe(true)
  moduleFailures.stop()
})
