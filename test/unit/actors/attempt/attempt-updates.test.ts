/** Tests the buffer for the updates of one attempt. */
import { describe, expect, it } from 'vitest'
import { AttemptUpdates } from '#dist/src/actors/attempt/attempt-updates.js'

describe('job updates', () => {
  it('buffer at most twice the retained number of log lines', () => {
    const owner = { maxLogLines: 10, onBufferChanged: () => {}, onBufferClosed: () => {}, mayWrite: () => false }
    const updates = new AttemptUpdates({ id: 'default/1', token: '1:w:n.0' }, owner, () => {})
    for (let line = 0; line < 1_000; line += 1) {
      updates.log(String(line))
      expect((Reflect.get(updates, 'lines') as unknown[]).length).toBeLessThanOrEqual(20)
    }
    expect(updates.take()?.lines.map(({ number }) => number)).toEqual(
      Array.from({ length: 10 }, (_, index) => 991 + index),
    )
  })
})
