/**
 * Runs each store under random faults for 45 s. One process survives the whole run while another is killed
 * repeatedly. No job may be lost or end in the wrong state. Memory, open files, timers, sockets and server connections
 * must stay at their level after warm-up.
 *
 * HOLDFAST_SOAK_SECONDS sets the duration, and `npm run soak` runs for an hour.
 */
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { connect } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { Child } from '../../../support/child.ts'
import { retryUntil } from '../../../support/event.ts'
import { seed } from '../../../support/seeds.ts'
import { ServerFolder } from '../../../support/servers/server-process.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { RECOVERY_MS, TEST_TIMEOUT_MS } from '../../../support/wait.ts'
import { type Member, workerMember } from '../crew.ts'
import { readLedger, violations } from '../ledgers/ledger.ts'
import { type SoakStage, STAGES } from '../soak-stages.ts'

const SECONDS = Number(process.env.HOLDFAST_SOAK_SECONDS ?? 45)
const ONLY = process.env.HOLDFAST_SOAK_STORE
/** Time for caches, pools and threads to reach a steady state. */
const WARM_UP_MS = 25_000
const WORKER = { lease: 2_000, reap: 500, poll: 500, concurrency: 4 }
const NAMESPACE = 'soak'
/** Two clients in the surviving process, and one in the process that gets killed. */
const CLIENTS = 3
const MEBIBYTE = 2 ** 20
/** Allowed heap growth after garbage collection, for newly compiled code and pooled buffers. */
const HEAP_SLACK = 12 * MEBIBYTE
/** Allowed RSS growth. The allocator does not return memory, and replaced threads leave their arenas behind. */
const RSS_SLACK = 160 * MEBIBYTE
/**
 * Dead threads restart on demand, so the first measurement may miss two handler threads. Each has four files and a
 * port.
 */
const THREADS = 2
const FILES_SLACK = 2 + THREADS * 4

interface Measure {
  readonly heapUsed: number
  readonly external: number
  readonly rss: number
  readonly files: number
  readonly resources: Readonly<Record<string, number>>
  readonly accepted: { readonly task: number; readonly wild: number }
  readonly ended: { readonly task: number; readonly wild: number }
}

async function measured(soaker: Child, turn: number): Promise<Measure> {
  soaker.send(`measure ${turn}`)
  const start = `measured ${turn} `
  return JSON.parse((await soaker.line(start, { idleMs: RECOVERY_MS })).slice(start.length)) as Measure
}

/** Runs one random fault: a store outage, a freeze of the surviving process, or a kill of the other process. */
async function suffer(stage: SoakStage, soaker: Child, victim: Member | null, random: SeededRandom): Promise<string> {
  const kinds = [...stage.faults, ...(victim === null ? ['freeze'] : ['freeze', 'kill'])]
  const kind = kinds[random.integer(0, kinds.length - 1)] as (typeof kinds)[number]
  if (kind === 'kill') await victim?.replace()
  else if (kind === 'freeze') {
    soaker.signal('SIGSTOP')
    await setTimeout(500 + 2_500 * random.next())
    soaker.signal('SIGCONT')
  } else if (typeof kind !== 'string') {
    await kind.begin()
    await setTimeout(1_000 + 3_000 * random.next())
    await kind.heal()
  }
  return typeof kind === 'string' ? kind : kind.name
}

const ALLOWED: Readonly<Record<string, readonly string[]>> = {
  echo: ['completed', 'dlq'],
  reports: ['completed', 'cancelled', 'dlq'],
  throws: ['dlq'],
  exits: ['dlq'],
  loops: ['dlq'],
}

/** Checks that each deliberately misbehaving job finished in a state that its behaviour allows. */
async function wildViolations(url: string, path: string): Promise<readonly string[]> {
  const { readFileSync } = await import('node:fs')
  const hf = await connect(url, { namespace: `${NAMESPACE}-wild` })
  const found: string[] = []
  for (const line of readFileSync(path, 'utf8').split('\n')) {
    const [what, act = '', id = ''] = line.split(' ')
    if (what !== 'wild') continue
    const job = await hf.get(id)
    if (job === null) found.push(`I1 ${id} is gone`)
    else if (ALLOWED[act]?.includes(job.state) !== true) found.push(`I5 ${id} (${act}) is ${job.state}`)
    // Lost leases can dead-letter a healthy job, but only with one of these codes.
    else if (
      act === 'echo' &&
      job.state === 'dlq' &&
      !['CRASH_LOOP', 'LEASE_EXPIRED', 'MAX_ATTEMPTS_EXCEEDED'].includes(job.dlqCode ?? '')
    )
      found.push(`I5 ${id} (${act}) is dead with ${job.dlqCode}`)
  }
  await hf.close()
  return found
}

function leaks(first: Measure, last: Measure): readonly string[] {
  const found: string[] = []
  if (last.heapUsed > first.heapUsed + HEAP_SLACK) found.push(`heap ${first.heapUsed} → ${last.heapUsed}`)
  if (last.external > first.external + HEAP_SLACK) found.push(`external ${first.external} → ${last.external}`)
  if (last.rss > first.rss + RSS_SLACK) found.push(`rss ${first.rss} → ${last.rss}`)
  if (last.files > first.files + FILES_SLACK) found.push(`files ${first.files} → ${last.files}`)
  for (const [name, count] of Object.entries(last.resources))
    if (count > (first.resources[name] ?? 0) + THREADS) found.push(`${name} ${first.resources[name] ?? 0} → ${count}`)
  return found
}

describe.concurrent.each(STAGES.filter(({ name }) => ONLY === undefined || ONLY === name))(
  '$name',
  ({ name, open }) => {
    it(
      `loses no jobs and leaks no resources under faults on ${name}`,
      async () => {
        const random = new SeededRandom(seed)
        const folder = await ServerFolder.make(`soak-${name}`)
        const stage = await open(folder.path, seed)
        const ledger = join(folder.path, 'ledger')
        const options = { ...WORKER, everyMs: 100, ...(stage.isShared ? {} : { keepCompleted: '2s' }) }
        // The default allocator settings keep the process's RSS meaningful.
        const env = { GLIBC_TUNABLES: '' }
        const soaker = new Child('soaker.mjs', [stage.url, NAMESPACE, ledger, JSON.stringify(options)], env)
        const victim = stage.isShared
          ? workerMember('w2', { url: stage.url, namespace: NAMESPACE, ledger }, { ...WORKER, workMs: 10 })
          : null
        try {
          await soaker.line('ready')
          await setTimeout(WARM_UP_MS)
          const first = await measured(soaker, 1)
          const connections = await stage.connections()
          const suffered: string[] = []
          const until = performance.now() + SECONDS * 1_000 - WARM_UP_MS
          while (performance.now() < until) {
            suffered.push(await suffer(stage, soaker, victim, random))
            await setTimeout(500 + 1_500 * random.next())
          }
          const last = await measured(soaker, 2)
          console.log(`${name}: seed ${seed}, ${suffered.length} faults (${suffered.join(', ')})`)
          console.log(`${name}: first ${JSON.stringify(first)}\n${name}: last ${JSON.stringify(last)}`)
          expect(leaks(first, last)).toEqual([])
          expect(last.accepted.task).toBeGreaterThan(first.accepted.task)
          const most = Math.max(connections, CLIENTS * stage.connectionsMax)
          // The server may not have noticed yet that the last faults closed some connections.
          await retryUntil(async (see) => see(await stage.connections()) <= most, `at most ${most} connections`)
          soaker.send('stop')
          await soaker.line('stopped')
          await soaker.exited
          if (stage.isShared) {
            const hf = await connect(stage.directUrl, { namespace: NAMESPACE })
            await retryUntil(async (see) => {
              const { counts, total } = await hf.stats()
              return see(counts.completed) === total
            }, 'all jobs have ended')
            expect((await violations(hf, readLedger(ledger), WORKER.lease)).slice(0, 20)).toEqual([])
            expect((await wildViolations(stage.directUrl, ledger)).slice(0, 20)).toEqual([])
            expect((await stage.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
            await hf.close()
          } else expect(last.ended.task).toBe(last.accepted.task)
        } finally {
          await Promise.all([soaker.kill(), victim?.child.kill()])
          await stage.close()
          await folder.remove()
        }
      },
      SECONDS * 1_000 + TEST_TIMEOUT_MS,
    )
  },
)
