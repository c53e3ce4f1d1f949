/** Tests that a worker and a producer survive each server fault on its own. */
import { appendFile } from 'node:fs/promises'
import { connect as connectSocket } from 'node:net'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { defineJob, type Holdfast, handle, type Worker } from 'holdfast'
import { afterEach, describe, expect, it } from 'vitest'
import { eventsOf, rejection, retryUntil } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { miscounts, QUICK, RedisStage, unexplained } from '../../../support/redis/stage.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

// Guarantees: D3, D8.

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob<{ workMs?: number }>('task', { maxCrashes: 100 })
const DEBUG = ['--enable-debug-command', 'local']

interface Crew {
  readonly port: number
  readonly hf: Holdfast
  readonly worker: Worker
  readonly ran: string[]
}

async function start(url: string, more: Readonly<Record<string, number>> = {}): Promise<Crew> {
  const hf = await stage.client(url)
  const ran: string[] = []
  const handler = handle(task, async ({ workMs }, { jobId }) => {
    ran.push(jobId)
    if (workMs !== undefined) await setTimeout(workMs)
  })
  const worker = await hf.worker({ handlers: [handler], ...QUICK, ...more })
  return { port: Number(new URL(url).port), hf, worker, ran }
}

async function enqueue(hf: Holdfast, count: number, workMs?: number): Promise<readonly string[]> {
  const input = workMs === undefined ? {} : { workMs }
  const jobs = await hf.enqueueMany(Array.from({ length: count }, () => ({ job: task, input })))
  return jobs.map(({ id }) => id)
}

const allDone = (hf: Holdfast): Promise<true> =>
  retryUntil(async (see) => {
    const { counts, total } = await hf.stats()
    return see(counts.completed) === total
  }, 'all jobs are done')

/** Enqueues small batches while `disturb` runs. Then asserts that no job is missing and every run had a claim. */
async function live(crew: Crew, rounds: number, disturb: () => Promise<unknown>): Promise<void> {
  const ids: string[] = []
  for (let round = 0; round < rounds; round += 1) {
    const [some] = await Promise.all([enqueue(crew.hf, 10, 5), disturb()])
    ids.push(...some)
  }
  await allDone(crew.hf)
  expect(await unexplained(crew.hf, ids, crew.ran)).toEqual([])
  expect(await miscounts(crew, stage.namespace)).toEqual([])
}

it('survives repeated CLIENT KILL TYPE normal', async () => {
  const server = await stage.server()
  const crew = await start(server.url)
  await live(crew, 10, () => server.command('CLIENT', 'KILL', 'TYPE', 'normal'))
})

it('survives CLIENT PAUSE 2000 WRITE', async () => {
  const server = await stage.server()
  const crew = await start(server.url)
  await server.command('CLIENT', 'PAUSE', 2000, 'WRITE')
  await live(crew, 2, () => Promise.resolve())
})

it('reports that maxclients is reached, and recovers when connections are free', async () => {
  const server = await stage.server()
  const proxy = await stage.proxy(server)
  const { hf } = await start(proxy.url)
  const others = Array.from({ length: 6 }, () => connectSocket(server.port, '127.0.0.1'))
  await Promise.all(others.map((socket) => new Promise((resolve) => socket.once('connect', resolve))))
  await server.command('CONFIG', 'SET', 'maxclients', 4)
  proxy.reset()
  await expectEventually(async () => (await hf.health()).store.error).toMatch(/maxclients|max number of clients/)
  for (const socket of others) socket.destroy()
  await enqueue(hf, 3)
  await allDone(hf)
})

/** Starts a server that answers LOADING for about two seconds after a restart. */
async function slowToLoad(): Promise<RedisServer> {
  const server = await stage.server({ args: DEBUG, config: ['loading-process-events-interval-bytes 1024'] })
  await server.command('DEBUG', 'POPULATE', 10_000)
  await server.command('BGREWRITEAOF')
  await retryUntil(
    async () => String(await server.command('INFO', 'persistence')).includes('aof_rewrite_in_progress:0'),
    'the log is rewritten',
  )
  await appendFile(join(server.folder, 'redis.conf'), 'key-load-delay 200\n')
  return server
}

it('survives SIGKILL and a slow restart, and a new client waits until loading ends', async () => {
  const server = await slowToLoad()
  const crew = await start(server.url)
  const ids = await enqueue(crew.hf, 20, 5)
  await server.kill()
  const restarted = server.restart()
  await retryUntil(async () => {
    const error = await rejection(server.command('PING'))
    return error.message.startsWith('LOADING') ? true : undefined
  }, 'it is loading')
  const late = await stage.client(server.url)
  await restarted
  const more = await enqueue(late, 5)
  await allDone(crew.hf)
  expect(await unexplained(crew.hf, [...ids, ...more], crew.ran)).toEqual([])
})

it('raises no error under repeated SCRIPT FLUSH and FUNCTION FLUSH', async () => {
  const server = await stage.server()
  const crew = await start(server.url, { lease: 30_000 })
  const errors = eventsOf(crew.worker, 'error')
  await live(crew, 10, async () => {
    await server.command('SCRIPT', 'FLUSH')
    await server.command('FUNCTION', 'FLUSH')
  })
  expect(errors).toEqual([])
  expect(crew.ran.length).toBe(100)
})

it("survives another client's script that is busy for 1.5 s", async () => {
  const server = await stage.server({ config: ['busy-reply-threshold 100'] })
  const crew = await start(server.url)
  const script = `local function now() local t = redis.call('TIME') return t[1] * 1000 + t[2] / 1000 end
    local till = now() + 1500 while now() < till do end return 1`
  const busy = server.command('EVAL', script, 0)
  await live(crew, 2, () => Promise.resolve())
  expect(await busy).toBe(1)
})

it.each(['DEBUG SLEEP 2', 'SIGSTOP'])('survives a server stalled by %s', async (how) => {
  const server = await stage.server({ args: DEBUG })
  const crew = await start(server.url)
  if (how === 'SIGSTOP') await server.pause()
  const stalled =
    how === 'SIGSTOP' ? setTimeout(2_500).then(() => server.resume()) : server.command('DEBUG', 'SLEEP', 2)
  await live(crew, 2, () => Promise.resolve())
  await stalled
})

type Command = readonly [string, ...string[]]

describe('a server that rejects writes', () => {
  const refusals: Readonly<Record<string, { readonly begin: readonly Command[]; readonly end: readonly Command[] }>> = {
    READONLY: {
      begin: [['REPLICAOF', '127.0.0.1', '1']],
      end: [['REPLICAOF', 'NO', 'ONE']],
    },
    NOREPLICAS: {
      begin: [['CONFIG', 'SET', 'min-replicas-to-write', '1']],
      end: [['CONFIG', 'SET', 'min-replicas-to-write', '0']],
    },
    MASTERDOWN: {
      begin: [
        ['CONFIG', 'SET', 'replica-serve-stale-data', 'no'],
        ['REPLICAOF', '127.0.0.1', '1'],
      ],
      end: [['REPLICAOF', 'NO', 'ONE']],
    },
  }

  it.each(Object.entries(refusals))(
    "%s: fails an enqueue with outcome 'notDone', and recovers afterwards",
    async (_, { begin, end }) => {
      const server = await stage.server()
      const { hf, ran } = await start(server.url)
      const [underWay = ''] = await enqueue(hf, 1, 500)
      await retryUntil(() => ran.length === 1, 'it runs')
      const hasty = await stage.client(server.url, { callDeadline: 300 })
      for (const command of begin) await server.command(...command)
      expect(await rejection(hasty.enqueue(task, {}))).toMatchObject({
        code: 'STORE_UNAVAILABLE',
        retryable: true,
        details: { outcome: 'notDone' },
      })
      await retryUntil(async () => ((await hf.health()).ok ? undefined : true), 'health() reports the failure')
      for (const command of end) await server.command(...command)
      const ids = [underWay, ...(await enqueue(hf, 5))]
      await allDone(hf)
      expect(await unexplained(hf, ids, ran)).toEqual([])
      expect((await hf.stats()).total).toBe(6)
    },
  )
})

describe('lost wake-ups', () => {
  it('delay a job only until the next poll when wake lists are deleted and blocking connections killed', async () => {
    const server = await stage.server()
    const { hf, ran } = await start(server.url, { poll: 300 })
    const other = await stage.client(server.url)
    const lateness: number[] = []
    for (let round = 0; round < 6; round += 1) {
      const before = performance.now()
      const [id = ''] = await enqueue(other, 1)
      await server.command('DEL', `hf:{${stage.namespace}}:wake:default`)
      const clients = String(await server.command('CLIENT', 'LIST')).split('\n')
      const blocked = clients
        .filter((line) => line.includes('cmd=blpop'))
        .map((line) => /id=(\d+)/.exec(line)?.[1] ?? '')
      for (const each of blocked) await server.command('CLIENT', 'KILL', 'ID', each)
      await retryUntil(() => ran.includes(id), 'it ran')
      lateness.push(performance.now() - before)
    }
    await allDone(hf)
    expect(Math.max(...lateness)).toBeLessThan(2_000)
  })
})
