/** `holdfast inspect` shows a job, a queue or a machine's instance in Stately's inspector, until it receives a signal. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { entityAdmin } from '../../client/entities/entity-admin.ts'
import { createKey } from '../../core/http/access-key.ts'
import { type Holdfast, HoldfastError, type JobId } from '../../index.ts'
import { type Command, type CommandContext, withStore } from '../command.ts'
import { textFlag, UsageError } from '../input/arguments.ts'
import { findJob } from '../input/find-job.ts'
import { findQueue } from '../input/find-queue.ts'
import type { Target } from '../inspector/server.ts'
import { portFlag, tryListen } from '../metrics-server.ts'
import { withSignals } from '../signals.ts'
import { findKind } from './entity.ts'

const HOST = '127.0.0.1'
const DEFAULT_INSPECTOR = 'https://stately.ai/inspect'

export const inspectCommand: Command = {
  name: 'inspect',
  usage: 'inspect ID | MACHINE KEY | --queue QUEUE [--port N]',
  summary: "follow a job, a machine's instance or a queue in Stately's inspector",
  options: {
    queue: { type: 'string', meaning: "follow the jobs that run in this queue; with MACHINE KEY, the machine's queue" },
    port: { type: 'string', meaning: `the port on ${HOST}; default: a free port` },
    inspector: { type: 'string', meaning: `the URL of the inspector's page; default ${DEFAULT_INSPECTOR}` },
  },
  words: [0, 2],
  wordFlag: 'id',
  async run(context) {
    const { flags, output, words } = context
    const queue = textFlag(flags, 'queue')
    if (words.length < 2 && (queue === undefined) === (words.length === 0))
      throw new UsageError("pass either a job ID or --queue QUEUE, or a machine's name and a key")
    const port = portFlag(flags, 'port') ?? 0
    const inspector = parseInspector(textFlag(flags, 'inspector') ?? DEFAULT_INSPECTOR)
    // The other commands do not need XState.
    const { inspectorListener } = await import('../inspector/server.ts')
    await withStore(context, async (store) => {
      const target = await findTarget(context, store, queue)
      const key = createKey()
      const server = createServer(inspectorListener({ store, target, inspector, key }))
      const error = await tryListen(server, { host: HOST, port })
      if (error !== null) throw new UsageError(`--port: ${error.message}; choose another port, or omit the flag`)
      const url = `http://${HOST}:${(server.address() as AddressInfo).port}/?key=${key}`
      await withSignals(async ({ first }) => {
        output.link({ url }, () => {
          const text = `The page from ${inspector.origin} receives IDs, names, states and errors, but no values. Press Ctrl-C to stop.`
          output.line({ text, style: 'dim' })
        })
        await first
      }).finally(() => server.close().closeAllConnections())
    })
  },
}

function parseInspector(text: string): URL {
  if (/^https?:\/\//i.test(text) && URL.canParse(text)) return new URL(text)
  throw new UsageError(`--inspector: expected an http or https URL such as ${DEFAULT_INSPECTOR}; got ${text}`)
}

async function findTarget(context: CommandContext, store: Holdfast, queue: string | undefined): Promise<Target> {
  const [name = '', key] = context.words
  if (key === undefined)
    return queue === undefined
      ? { id: await requireJob(store, name) }
      : { queue: await findQueue(context, store, queue) }
  const [admin, kind] = [entityAdmin(store), await findKind(context, store, name)]
  const { record } = await admin.get({ ...kind, key })
  const { charts, isChartTooLarge } = await admin.charts(kind)
  if (charts.length === 0) {
    if (isChartTooLarge)
      throw new UsageError(`the chart of ${name} is too large to publish; use actor.inspect() instead`)
    if (record !== null && record.machine === undefined)
      throw new UsageError(`${name} is not a machine; use holdfast entity to show it`)
    throw new UsageError(`no worker has published a chart of ${name}; start a worker that handles this machine`)
  }
  if (record === null) context.warn(`${name} has no instance ${key} yet`)
  return { ...kind, key }
}

async function requireJob(store: Holdfast, input: string): Promise<JobId> {
  const id = await findJob(store, input)
  if ((await store.get(id)) !== null) return id
  throw new HoldfastError(
    'JOB_NOT_FOUND',
    `there is no job ${id}; to follow a queue, pass --queue; for a machine, add its key`,
    {
      details: { id },
    },
  )
}
