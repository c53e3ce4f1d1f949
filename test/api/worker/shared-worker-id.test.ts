/** Tests the warning for a worker id that another process also uses. */
import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { announce, heartbeatOf } from '../../support/protocol.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

it.each([
  ['warns once about a live process with the same id', 4, 1],
  ['does not warn about a predecessor that has stopped sending heartbeats', 0, 0],
])('%s', async (_name, laterHeartbeats, expected) => {
  const { client, world, process, store, warnings } = virtualClient(({ capabilities }) => ({
    capabilities: { ...capabilities, sameHostProcesses: true },
  }))
  const otherHeartbeat = () => settledAt(world, announce(store, [heartbeatOf('mailer', { host: 'other' })]))
  await otherHeartbeat()
  await settledAt(world, client.worker({ id: 'mailer', handlers: [handle(defineJob('task'), () => {})] }))
  for (let round = 0; round < 4; round += 1) {
    await settledAt(world, delay(5_000, process))
    if (round < laterHeartbeats) await otherHeartbeat()
  }
  expect(warnings.filter(({ code }) => code === 'WORKER_ID_SHARED')).toHaveLength(expected)
  await settledAt(world, client.close())
})
