/** Runs release 0.8.0, which has neither the Redis archive nor writes to a chat's history, next to the current build. */
import { join } from 'node:path'
import * as current from 'holdfast'
import { describe, expect, onTestFinished, test } from 'vitest'
import { temporaryFolder } from '../../../support/cli.ts'
import { silent } from '../../../support/silent.ts'
import { CURRENT_DIST, useRelease } from '../../stores/released/use-release.ts'
import { archiveOfNewNamespace } from '../archive-new-namespace.ts'
import { archiveRoundTrip } from '../archive-round-trip.ts'
import { mixedChat } from '../mixed-chat.ts'
import { describeSideBySide } from '../side-by-side.suite.ts'

const folder = temporaryFolder()

describe('release 0.8.0 and the current build', () => {
  const previousDist = useRelease('0.8.0')

  describeSideBySide(previousDist)

  test('a signal reaches a replay that the previous release has not recorded', async () => {
    const url = `sqlite:${join(folder, 'signal.db')}`
    const previous: typeof current = await import(join(previousDist(), 'src/index.js'))
    const old = await previous.connect(url, { logger: silent })
    onTestFinished(() => old.close())
    const { id } = await old.enqueue('order', null)
    const handler = previous.handle(previous.defineJob('order'), (_, ctx) => {
      if (ctx.jobId === id) throw new previous.PermanentError('down')
      return ctx.waitFor('paid', { timeout: '1h' })
    })
    await old.runUntilEmpty({ handlers: [handler] })
    await old.replay(id, { once: true })
    await old.runUntilEmpty({ handlers: [handler] })
    const hf = await current.connect(url, { logger: silent })
    onTestFinished(() => hf.close())
    expect(await hf.signal(id, 'paid')).toBe('delivered')
  })

  test('a chat continues with the route of one build and the worker of the other', () =>
    mixedChat(previousDist(), CURRENT_DIST, `sqlite:${join(folder, 'chat.db')}`, { refusesWrites: true }))

  test('a new Redis namespace admits the previous release until its archive is used', () =>
    archiveOfNewNamespace(previousDist(), CURRENT_DIST))

  test('a Redis store gets its archive under load, and goes back with every job', () =>
    archiveRoundTrip(previousDist(), CURRENT_DIST, join(folder, 'archive-blobs')))
})
