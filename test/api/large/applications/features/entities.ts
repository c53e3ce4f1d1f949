/** A few accounts of `bank.mjs` transfer money and set timers, next to the application's other jobs. */
import type { JobContext } from 'holdfast'
import { BankAudit, bank } from '../../../../support/bank-audit.ts'
import { fc } from '../../../../support/fast-check.ts'
import { SeededRandom } from '../../../../support/simulation/random.ts'
import { type Feature, perRun, type Setting, sometimes } from '../feature.ts'

/** What each handler does after it has changed its entity. A handler that runs again must start from the same state. */
const ENDINGS = {
  return: () => {},
  'fail once': (ctx: JobContext) => {
    if (ctx.attempt === 1) throw new Error('temporary failure')
  },
  sleep: (ctx: JobContext) => ctx.sleep('work', 200),
  suspend: (ctx: JobContext) => ctx.sleep('work', 1_200),
}

const state = perRun(() => ({ audit: null as BankAudit | null, ending: 'return' as keyof typeof ENDINGS }))

const accounts = fc
  .record({
    seed: fc.nat(1_000),
    count: fc.integer({ min: 1, max: 8 }),
    ending: fc.constantFrom('return', 'fail once', 'sleep', 'suspend'),
  })
  .map(
    ({ seed, count, ending }): Setting => ({
      text: `two entities get ${count} message(s) from the seed ${seed}, and their handlers ${ending}`,
      configure: (run) => {
        Object.assign(state(run), { audit: new BankAudit(2, new SeededRandom(seed)), ending })
      },
      operate: async (run) => {
        await Promise.all(Array.from({ length: count }, () => state(run).audit?.send(run.hf, 'operator')))
      },
    }),
  )

export default {
  setting: sometimes(6, accounts),
  handlers: (run) => {
    const { audit, ending } = state(run)
    if (audit === null) return []
    return bank.handlers((ctx: JobContext & { readonly key: string }) => {
      run.log(`${run.label(ctx.recordId, ctx.key)} changes its entity`)
      return ENDINGS[ending](ctx)
    })
  },
  check: async (run) => {
    const report = await state(run).audit?.check(run.hf)
    if (report === undefined) return
    const { violations, totals } = report
    run.expect(
      'an entity handles each message and timer once, in order',
      violations.length === 0,
      violations.join('; '),
    )
    if (totals.crossQueue > 0) run.reached.add('an entity sends to another queue')
    if (totals.timersWithdrawn > 0) run.reached.add('an entity replaces or clears a timer')
  },
} satisfies Feature
