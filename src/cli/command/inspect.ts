/** `holdfast inspect` shows one job or a queue in Stately's inspector, until it receives a signal. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createKey } from '../../core/http/access-key.ts'
import { type Holdfast, HoldfastError, type JobId } from '../../index.ts'
import { type Command, withStore } from '../command.ts'
import { textFlag, UsageError } from '../input/arguments.ts'
import { findJob } from '../input/find-job.ts'
import { findQueue } from '../input/find-queue.ts'
import { portFlag, tryListen } from '../metrics-server.ts'
import { withSignals } from '../signals.ts'

const HOST = '127.0.0.1'
const DEFAULT_INSPECTOR = 'https://stately.ai/inspect'

export const inspectCommand: Command = {
  name: 'inspect',
  usage: 'inspect ID | --queue QUEUE [--port N]',
  summary: "follow one job or a queue in Stately's inspector",
  options: {
    queue: { type: 'string', meaning: 'follow the newest and the running jobs of this queue' },
    port: { type: 'string', meaning: `the port on ${HOST}; default: a free port` },
    inspector: { type: 'string', meaning: `the URL of the inspector's page; default ${DEFAULT_INSPECTOR}` },
  },
  words: [0, 1],
  wordFlag: 'id',
  async run(context) {
    const { flags, output, words } = context
    const queue = textFlag(flags, 'queue')
    if ((queue === undefined) === (words.length === 0)) throw new UsageError('pass either a job ID or --queue QUEUE')
    const port = portFlag(flags, 'port') ?? 0
    const inspector = parseInspector(textFlag(flags, 'inspector') ?? DEFAULT_INSPECTOR)
    // The other commands do not need XState.
    const { inspectorListener } = await import('../inspector/server.ts')
    await withStore(context, async (store) => {
      const jobs =
        queue === undefined
          ? { id: await requireJob(store, words[0] ?? '') }
          : { queue: await findQueue(context, store, queue) }
      const key = createKey()
      const server = createServer(inspectorListener({ store, jobs, inspector, key }))
      const error = await tryListen(server, { host: HOST, port })
      if (error !== null) throw new UsageError(`--port: ${error.message}; choose another port, or omit the flag`)
      const url = `http://${HOST}:${(server.address() as AddressInfo).port}/?key=${key}`
      await withSignals(async ({ first }) => {
        output.result({ url }, () => {
          output.line(url)
          const text = `The page from ${inspector.origin} receives job IDs, types, states and errors. Press Ctrl-C to stop.`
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

async function requireJob(store: Holdfast, input: string): Promise<JobId> {
  const id = await findJob(store, input)
  if ((await store.get(id)) !== null) return id
  throw new HoldfastError('JOB_NOT_FOUND', `there is no job ${id}; to follow a queue, pass --queue`, {
    details: { id },
  })
}
