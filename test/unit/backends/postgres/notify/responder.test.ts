/** Tests how a stopping worker passes a wake-up on. */
import { expect, it } from 'vitest'
import { markOf } from '#dist/src/backends/postgres/notify/channel.js'
import { Responder } from '#dist/src/backends/postgres/notify/responder.js'
import { virtualProcess } from '../../../../support/virtual-process.ts'

it.each([true, false])('a stopping worker wakes a peer unless its receipt has arrived (%s)', async (hasArrived) => {
  const { env, pass } = virtualProcess()
  const sent: (readonly string[])[] = []
  const responder = new Responder({
    ...env,
    group: { name: 'group', size: () => 8, canStandIn: () => true, othersIn: () => [], knownOthersIn: () => [] },
    notify: (names) => sent.push(names),
    deliver: () => {},
    isIdle: () => true,
    hasMissedHint: () => false,
  })
  responder.received([], ['default'])
  await pass(100)
  if (hasArrived) responder.received(sent.flat().map(markOf), [])
  responder.stop()
  expect(sent.slice(1)).toEqual(hasArrived ? [] : [['group\nwake']])
})
