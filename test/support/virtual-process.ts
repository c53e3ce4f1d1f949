/** The clock, timers and randomness of one process in virtual time, for a test that needs no client. */
import { World } from './simulation/virtual-time.ts'
import { settledAt } from './virtual-client.ts'

export function virtualProcess() {
  const world = new World()
  const process = world.process('worker')
  const pass = (ms: number) => settledAt(world, new Promise<void>((resolve) => process.set(resolve, ms)))
  return {
    env: {
      clock: process,
      timers: process,
      random: { next: () => 0, bytes: (count: number) => new Uint8Array(count) },
    },
    pass,
  }
}
