/** Short retention, including none at all. It adds no rule: the rules of all other features must hold in spite of it. */

import type { Keep } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import type { Feature, Setting } from '../feature.ts'

const keep = fc.constantFrom<Keep[]>(0, 1, '2s', { count: 1 })

export default {
  setting: fc.option(
    fc.record({ completed: keep, cancelled: keep }, { requiredKeys: ['completed'] }).map(
      (retention): Setting => ({
        text: `retention ${JSON.stringify(retention)}, with maintenance every second`,
        configure: (run) => {
          run.connectOptions.retention = retention
        },
        operate: async (run) =>
          run.daemon(async () => {
            for (; !run.isOver; await run.sleep(1_000)) await run.hf.maintain()
          }),
      }),
    ),
    { freq: 2 },
  ),
} satisfies Feature
