/** Commands for the whole store: `maintain` and `migrate`. `bench` only points to the repository. */

import { type Holdfast, type Maintained, migrate, type RetentionOptions } from '../../index.ts'
import { type Command, storeUrl, withStore, wrapOpenErrors } from '../command.ts'
import { defined, type FlagValues, listFlag, nameFlag, numberFlag, textFlag, UsageError } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import { maskStoreUrl } from '../output/text.ts'

const MAINTENANCE_LABELS: Readonly<Record<string, string>> = {
  reaped: 'expired leases recovered',
  pruned: 'jobs removed by retention',
  outputsDropped: 'outputs removed by retention',
  promoted: 'due jobs made ready',
  deadlined: 'dead-lettered: deadline passed',
  unknown: 'dead-lettered: unknown job type',
  fired: 'jobs created by schedules',
}

function retentionFlags(flags: FlagValues, queues: readonly string[]): RetentionOptions {
  const counts = ['completed', 'cancelled', 'dead'].flatMap((state) => {
    const name = `max-${state}`
    const count = numberFlag(flags, name)
    if (count === undefined) return []
    if (queues.length === 0) throw new UsageError(`--${name} needs --queue, which names the queues that are your own`)
    if (!Number.isInteger(count) || count < 0)
      throw new UsageError(`--${name}: expected a number of jobs; got ${count}`)
    return [[state, { count }]]
  })
  return {
    queues: Object.fromEntries(queues.map((queue) => [queue, Object.fromEntries(counts)])),
  }
}

export const maintainCommand: Command = {
  name: 'maintain',
  usage: 'maintain [--queue Q [--max-completed N] [--max-cancelled N] [--max-dead N]]',
  summary: 'run maintenance once: recover expired leases, fire due schedules, apply retention',
  options: {
    queue: {
      type: 'string',
      multiple: true,
      meaning: 'your own queues, in which counts also apply to types without a worker',
    },
    'max-completed': { type: 'string', meaning: "completed jobs to retain in each; default: the workers' count" },
    'max-cancelled': { type: 'string', meaning: "cancelled jobs to retain in each; default: the workers' count" },
    'max-dead': { type: 'string', meaning: "dead letters to retain in each; default: the workers' count" },
  },
  async run(context) {
    const queues = listFlag(context.flags, 'queue')
    const connect = { retention: retentionFlags(context.flags, queues ?? []) }
    const maintain = async (store: Holdfast): Promise<Maintained> => {
      // Reports a mistyped name.
      for (const queue of queues ?? []) await findQueue(context, store, queue)
      return store.maintain({ queues })
    }
    const counts = await withStore(context, maintain, { connect })
    context.output.result(counts, () => {
      context.output.fields(
        Object.entries(counts).map(([name, count]) => [MAINTENANCE_LABELS[name] ?? name, String(count)]),
      )
    })
  },
}

export const migrateCommand: Command = {
  name: 'migrate',
  usage: 'migrate [--dry-run] [--role NAME] [--force]',
  summary: 'migrate the store to the schema of this release, or print the SQL',
  options: {
    'dry-run': { type: 'boolean', meaning: 'print the SQL without running it' },
    role: { type: 'string', meaning: 'PostgreSQL role to grant the permissions needed to run jobs' },
    force: { type: 'boolean', meaning: 'apply a breaking migration even if an earlier release may be connected' },
  },
  async run(context) {
    const { flags, output } = context
    const rawUrl = storeUrl(context)
    const [role, namespace, dryRun] = [textFlag(flags, 'role'), nameFlag(flags, 'namespace'), flags['dry-run'] === true]
    const options = defined({ dryRun, role, namespace, force: flags.force === true })
    const { store, schemaVersion, migrations, sql } = await wrapOpenErrors(context, () => migrate(rawUrl, options))
    const url = maskStoreUrl(rawUrl)
    output.result({ url, store, schemaVersion, migrations, ...(dryRun ? { sql } : {}) }, () => {
      if (sql === null) {
        const version = schemaVersion === null ? 'has no schema' : `is at schema version ${schemaVersion}`
        const applied = migrations.length === 0 ? '' : `; applied ${migrations.join(', ')}`
        output.line(`the ${store} store ${version}${applied}`)
      } else if (sql === '') output.line(`-- the ${store} store has no migrations to run`)
      else for (const line of sql.trimEnd().split('\n')) output.line(line)
    })
  },
}

export const benchCommand: Command = {
  name: 'bench',
  isHidden: true,
  usage: 'bench',
  summary: 'run the benchmarks (only in a checkout of the repository: npm run bench)',
  run() {
    throw new UsageError('benchmarks are not part of the package; run npm run bench in a checkout of the repository')
  },
}
