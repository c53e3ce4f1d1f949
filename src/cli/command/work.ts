/**
 * `holdfast work MODULE` runs the handlers of a module until it receives a signal or, with `--until-empty`, until no
 * job is ready. The first SIGINT or SIGTERM starts a graceful shutdown, and the second exits immediately. If too many
 * handlers cannot be stopped, the command exits with a non-zero code so that a supervisor restarts it.
 */

import type { Duration, Handler, Holdfast, RunLimits, Worker, WorkerOptions } from '../../index.ts'
import { type Command, type CommandContext, type ExitCode, withStore } from '../command.ts'
import { defined, durationFlag, listFlag, numberFlag, UsageError } from '../input/arguments.ts'
import { findQueue } from '../input/find-queue.ts'
import { RESOURCE_SEPARATOR, resourceFlag } from '../input/resource-flag.ts'
import { invalidModule, loadModule } from '../input/user-module.ts'
import { metricsAddress, metricsBuckets, withMetrics } from '../metrics-server.ts'
import { type CaughtSignals, ensureExit, withSignals } from '../signals.ts'

export const workCommand: Command = {
  name: 'work',
  runsHandlers: true,
  usage:
    'work MODULE [--queues A,B] [--concurrency N] [--resource NAME=VALUE] [--lease 30s] [--stop-deadline 20s] [--until-empty] [--time-limit 5m] [--max-jobs N] [--wait-for-due 1m] [--metrics-port N] [--metrics-host HOST] [--metrics-buckets 1,10,60] [--no-store-metrics]',
  summary: 'start a worker with the handlers that a module exports by default',
  options: {
    queues: {
      type: 'string',
      multiple: true,
      meaning: "queues to serve; default: the queues in the handlers' job definitions",
    },
    concurrency: { type: 'string', meaning: 'maximum number of handlers running at once' },
    resource: {
      type: 'string',
      multiple: true,
      separator: RESOURCE_SEPARATOR,
      meaning: 'set a resource; repeatable: an amount (cpu=8), devices (gpu=0,1) or one device (gpu=0,)',
    },
    lease: {
      type: 'string',
      meaning: 'lease duration; a job whose lease is not renewed in time can be claimed by another worker',
    },
    'stop-deadline': {
      type: 'string',
      meaning: 'how long running jobs can continue after SIGINT, SIGTERM or --time-limit; default 20s',
    },
    'until-empty': { type: 'boolean', meaning: 'exit when no more jobs are ready' },
    'time-limit': { type: 'string', meaning: 'shut down gracefully after this time; implies --until-empty' },
    'max-jobs': { type: 'string', meaning: 'start at most this many jobs; implies --until-empty' },
    'wait-for-due': {
      type: 'string',
      meaning: 'wait for retries and delays that end within this time; implies --until-empty',
    },
    'metrics-port': { type: 'string', meaning: 'serve Prometheus metrics on this port' },
    'metrics-host': {
      type: 'string',
      meaning: 'the address to serve metrics on; default 127.0.0.1, use 0.0.0.0 in a container',
    },
    'metrics-buckets': { type: 'string', meaning: 'the upper bounds of the histogram buckets, in seconds' },
    'no-store-metrics': { type: 'boolean', meaning: "leave the store's gauges to another process" },
  },
  words: [1, 1],
  async run(context) {
    const { flags } = context
    // Parse the deadline now, so that an invalid value fails at startup and not at shutdown.
    const deadline = durationFlag(flags, 'stop-deadline') ?? STOP_DEADLINE
    const address = metricsAddress(flags)
    const connect = { metricsBucketSeconds: metricsBuckets(flags), storeMetrics: flags['no-store-metrics'] !== true }
    const limits = defined({
      signal: abortAfter(durationFlag(flags, 'time-limit')),
      maxJobs: numberFlag(flags, 'max-jobs'),
      waitForDue: durationFlag(flags, 'wait-for-due'),
    })
    const exported = await loadHandlers(context.words[0] ?? '')
    const options: ModuleOptions = {
      ...exported,
      ...limits,
      ...defined({
        queues: listFlag(flags, 'queues'),
        concurrency: numberFlag(flags, 'concurrency'),
        resources: resourceFlag(flags, exported),
        lease: durationFlag(flags, 'lease'),
      }),
    }
    const work = flags['until-empty'] === true || Object.keys(limits).length > 0 ? workUntilEmpty : workUntilStopped
    // Assume that a thread may block the exit until the worker reports otherwise. This also covers errors.
    let mayBlockExit = Array.isArray(options.handlers) && options.handlers.some(isThread)
    try {
      const run = (store: Holdfast): Promise<WorkResult> =>
        withMetrics({ context, store, address }, () =>
          withSignals((signals) => work({ context, store, options, deadline, signals })),
        )
      const result = await withStore(context, run, { mayCreate: true, connect })
      mayBlockExit = result.mayBlockExit
      return result.code
    } finally {
      if (mayBlockExit) ensureExit()
    }
  },
}

interface WorkInput {
  readonly context: CommandContext
  readonly store: Holdfast
  readonly options: ModuleOptions
  readonly deadline: Duration
  readonly signals: CaughtSignals
}

interface WorkResult {
  readonly code: ExitCode
  /** Whether a thread may be stuck in a native call, which blocks even `process.exit`. */
  readonly mayBlockExit: boolean
}

/** This deadline, the grace period, the final acks and 5 s of `teardown` fit into the 30 s that orchestrators allow. */
const STOP_DEADLINE: Duration = '20s'

/** A longer timer would overflow, and fire at once. */
const TIME_LIMIT_MAX_MS = 24 * 86_400_000

function abortAfter(limitMs: number | undefined): AbortSignal | undefined {
  if (limitMs === undefined) return undefined
  if (limitMs > TIME_LIMIT_MAX_MS) throw new UsageError('--time-limit: expected at most 24d; omit it for no limit')
  return AbortSignal.timeout(Math.ceil(limitMs))
}

async function workUntilEmpty({ context, store, options, deadline, signals }: WorkInput): Promise<WorkResult> {
  const running = store.runUntilEmpty({ ...options, stopDeadline: deadline })
  // `runUntilEmpty` rejects if the store is closed while it runs. After a signal, that is not a failure.
  running.catch(() => undefined)
  const runCount = await Promise.race([running, signals.first.then(() => null)])
  if (runCount === null) await store.close({ deadline })
  const isOutOfTime = options.signal?.aborted === true
  if (runCount === 0)
    for (const queue of listFlag(context.flags, 'queues') ?? []) await findQueue(context, store, queue)
  const limit = isOutOfTime ? '--time-limit' : runCount === options.maxJobs ? '--max-jobs' : null
  const reason = limit === null ? 'no more jobs are ready' : `reached ${limit}`
  const line = runCount === null ? 'stopped' : `${runCount} ${runCount === 1 ? 'run' : 'runs'}; ${reason}`
  context.output.result({ taken: runCount, stopped: runCount === null || isOutOfTime }, line)
  return { code: 0, mayBlockExit: options.handlers.some(isThread) }
}

/** Accepts any value, because it is first called before the module's exports are validated. */
const isThread = (handler: Partial<Handler<never>> | null): boolean =>
  handler?.kind === 'thread' && handler.isolation?.kind !== 'process'

/** Resolves with the problem when the worker stops claiming jobs because its handlers cannot be stopped. */
function whenStuck(worker: Worker, store: Holdfast): Promise<string> {
  return new Promise((resolve) => {
    const check = async (): Promise<void> => {
      const { claiming, store: connection, problems } = await store.health()
      if (!claiming.ok && connection.ok) resolve(problems.join('; '))
    }
    worker.on('slotLost', () => void check())
  })
}

async function workUntilStopped({ context, store, options, deadline, signals }: WorkInput): Promise<WorkResult> {
  try {
    const counts = { completed: 0, failed: 0, dead: 0 }
    // A `setup()` can take minutes, so a signal must not wait for it.
    const worker = await Promise.race([store.worker(options), signals.first.then(() => null)])
    if (worker === null) {
      await store.close({ deadline })
      context.output.result({ workerId: null, ...counts }, 'stopped before the worker had started')
      return { code: 0, mayBlockExit: options.handlers.some(isThread) }
    }
    const count = (name: keyof typeof counts) => (): void => {
      counts[name] += 1
      context.bar.update({ done: counts.completed, total: null, note: `completed, ${counts.failed} failed attempts` })
    }
    worker.on('completed', count('completed')).on('failed', count('failed')).on('dead', count('dead'))
    context.bar.update({ done: 0, total: null, note: `jobs done; queues ${worker.queues.join(', ')}` })
    const problem = await Promise.race([signals.first.then(() => null), whenStuck(worker, store)])
    context.bar.clear()
    if (problem !== null) context.warn(`the worker is stopping: ${problem}`)
    await worker.stop({ deadline })
    const { lostSlots } = worker
    if (lostSlots > 0)
      context.warn(
        `${lostSlots} of the handlers cannot be stopped; if they block the exit, the process is killed (code 137)`,
      )
    const line = `stopped: ${counts.completed} completed, ${counts.failed} failed attempts, ${counts.dead} dead-lettered`
    context.output.result({ workerId: worker.id, ...counts }, line)
    return { code: problem === null ? 0 : 1, mayBlockExit: lostSlots > 0 }
  } finally {
    context.bar.clear()
  }
}

/** The context belongs to the user. The CLI passes it through unchanged. */
type ModuleOptions = WorkerOptions<unknown> & RunLimits

/** Loads the handlers from a module's default export, in any of the forms that compilers produce. */
async function loadHandlers(path: string): Promise<ModuleOptions> {
  const options = toWorkerOptions(defaultExport(await loadModule(path)))
  if (options !== null) return options
  throw invalidModule(path, 'expected `export default` of an array of handlers, or of { handlers, ...worker options }')
}

/** A CommonJS module is imported as `default`. If it was compiled from ES syntax, it has its own `default` inside. */
function defaultExport(module: object): unknown {
  const exported: unknown = Reflect.get(module, 'default')
  return isObject(exported) && 'default' in exported ? exported.default : exported
}

function toWorkerOptions(exported: unknown): ModuleOptions | null {
  if (Array.isArray(exported)) return { handlers: exported as ModuleOptions['handlers'] }
  if (!isObject(exported)) return null
  if ('handlers' in exported) return exported as ModuleOptions
  return 'contract' in exported && 'kind' in exported
    ? { handlers: [exported as ModuleOptions['handlers'][number]] }
    : null
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null
