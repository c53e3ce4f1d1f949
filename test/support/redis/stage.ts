/** Fixtures and consistency checks for Redis fault tests. All fixtures are removed when the test ends. */
import { join } from 'node:path'
import type { AttemptRecord, Holdfast, WorkerOptions } from 'holdfast'
import { ServerClock } from '../clock/server-clock.ts'
import { RedisServer, type RedisServerOptions } from '../servers/redis-server.ts'
import { ServerFolder } from '../servers/server-process.ts'
import { Stage } from '../stage.ts'
import { Dumper } from './dump.ts'
import { recount } from './recount/recount.ts'

/** Worker timings that detect a lost lease within a second. */
export const QUICK = { lease: 600, reap: 100, poll: 100 } as const satisfies Partial<WorkerOptions>

export class RedisStage extends Stage {
  async server(options: RedisServerOptions = {}): Promise<RedisServer> {
    const server = await RedisServer.start({ appendOnly: true, appendFsync: 'always', ...options })
    this.defer(() => server.stop())
    return server
  }

  async clock(): Promise<ServerClock> {
    const clock = await ServerClock.make()
    this.defer(() => clock.remove())
    return clock
  }

  /** Returns a file path in a new temporary folder. */
  async file(name: string): Promise<string> {
    const folder = await ServerFolder.make('stage')
    this.defer(() => folder.remove())
    return join(folder.path, name)
  }
}

/**
 * Whether the attempt's lease expired. That counts as a crash, or as a release with no duration if the store was
 * unavailable meanwhile.
 */
const hasRunOut = ({ outcome, durationMs, startedAt, finishedAt }: AttemptRecord): boolean =>
  outcome === 'crashed' || (outcome === 'released' && durationMs === 0 && (finishedAt ?? 0) - startedAt >= QUICK.lease)

/** Lists the jobs that did not complete, or that ran more often than their claims explain. */
export async function unexplained(
  hf: Holdfast,
  ids: readonly string[],
  ran: readonly string[],
): Promise<readonly string[]> {
  const found: string[] = []
  for (const id of ids) {
    const [job, attempts] = await Promise.all([hf.get(id), hf.attempts(id)])
    const runs = ran.filter((each) => each === id).length
    if (job?.state !== 'completed') found.push(`${id} is ${job?.state ?? 'absent'}`)
    if (runs < 1 || runs > attempts.length) found.push(`${id} ran ${runs} times, was granted ${attempts.length} times`)
    const earlier = attempts.slice(0, -1).filter((attempt) => !hasRunOut(attempt))
    if (earlier.length > 0) found.push(`${id} was granted again after ${earlier[0]?.outcome}`)
  }
  return found
}

/** Recounts all keys of a namespace and returns any inconsistencies. */
export async function miscounts(server: { readonly port: number }, namespace: string): Promise<readonly string[]> {
  const dumper = new Dumper(server.port)
  try {
    return recount(await dumper.dump(namespace), namespace)
  } finally {
    dumper.close()
  }
}
