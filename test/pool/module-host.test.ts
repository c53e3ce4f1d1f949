/** Tests how a module host handles a run when no thread or process can be created. */
import { expect, test } from 'vitest'
import { LostSlots } from '#dist/src/actors/pool/lost-slots.js'
import { ModuleFailures } from '#dist/src/actors/pool/module-failures.js'
import { ModuleHost } from '#dist/src/actors/pool/module-host.js'
import type { PoolRun } from '#dist/src/actors/pool/thread-run.js'
import { systemTimers } from '#dist/src/core/clock.js'
import { behaviour, recorder, task } from '../support/thread-pool.ts'

/** A host that can create only one thread. */
class Exhausted extends ModuleHost {
  readonly sent: PoolRun[] = []
  readonly size = 1

  async load(): Promise<void> {}

  abort(): void {}

  protected send(run: PoolRun): void {
    if (this.sent.length > 0) throw new Error('spawn EAGAIN')
    this.sent.push(run)
  }

  protected terminate(): null {
    return null
  }

  protected drainMessages(): void {}

  protected discard(): void {}

  protected onResized(): void {}

  async terminateAll(): Promise<void> {}

  answer(): void {
    const [run] = this.sent
    if (run !== undefined) this.handleReply(run, [0, 'done'])
  }
}

test('crashes a run for which no thread or process can be created, and frees its slot', async () => {
  const { isolation } = task(null)
  const { services } = recorder()
  const host = new Exhausted({
    ...{ isolation, moduleUrls: [behaviour.href], uses: [], slots: 2, timers: systemTimers },
    ...{
      lost: new LostSlots(),
      moduleFailures: new ModuleFailures(systemTimers, () => undefined),
      onIdleCrash: () => undefined,
    },
  })
  const runs = Array.from({ length: 5 }, (_, n) => host.run(task(n), services))
  const [first, ...others] = runs.map((run) => run?.outcome)
  for (const outcome of await Promise.all(others)) {
    expect(outcome).toMatchObject({ kind: 'crashed', failure: { code: 'PANIC' } })
    expect(outcome).toHaveProperty('failure.message', expect.stringContaining('spawn EAGAIN'))
  }
  host.answer()
  expect(await first).toEqual({ kind: 'succeeded', output: 'done', omitted: null })
})
