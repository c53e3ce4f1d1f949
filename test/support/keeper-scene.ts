/**
 * Scenarios in which a process with a blocked event loop holds a job while its lease renewal thread fails and another
 * worker waits. They apply to server stores, where the thread has its own connection.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, type Holdfast, handle } from 'holdfast'
import { expect, onTestFinished } from 'vitest'
import type { Child } from './child.ts'
import { eventually } from './event.ts'

const task = defineJob<unknown, string>('task')
/** Longer than a busy machine needs to connect again. */
const LEASE_MS = 1_000

export interface KeeperStage {
  client(): Promise<Holdfast>
  /** A process on the same store and namespace. */
  child(script: string, ...args: readonly string[]): Child
}

interface Held {
  readonly hf: Holdfast
  readonly id: string
  readonly child: Child
  /** Ends the block of `spinUntil`. */
  free(): void
  /** Resolves when the lease would have expired without renewal. */
  outlives(): Promise<void>
  /** Checks that the job finishes in the process that started it. */
  isKept(): Promise<void>
}

async function hold(stage: KeeperStage, how: 'spin' | 'spinUntil', held: '' | 'held'): Promise<Held> {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-keeper-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, 'free')
  const hf = await stage.client()
  const detail = how === 'spin' ? String(3 * LEASE_MS) : file
  const child = stage.child('keeper.mjs', how, detail, JSON.stringify({ lease: LEASE_MS }), held)
  await child.line('ready')
  const job = await hf.enqueue(task, null)
  await child.line('started')
  await hf.worker({ handlers: [handle(task, () => 'of the second')], poll: 20, reap: 40 })
  const expiresAt = async (): Promise<number> => (await hf.get(job.id))?.leaseExpiresAt ?? 0
  return {
    hf,
    id: job.id,
    child,
    free: () => writeFileSync(file, ''),
    outlives: async () => {
      const before = await expiresAt()
      await eventually(
        async (see) => see(await expiresAt()) > before + 1.5 * LEASE_MS,
        'the lease is renewed again and again',
      )
    },
    isKept: async () => {
      expect(await job.result()).toBe('of the child')
      expect(await hf.attempts(job.id)).toHaveLength(1)
    },
  }
}

/** The renewal thread is terminated and replaced. The main thread renews in the meantime. */
export async function threadDies(stage: KeeperStage): Promise<void> {
  const { child, outlives, isKept } = await hold(stage, 'spin', 'held')
  child.send('terminate')
  await child.line('keeper main')
  await outlives()
  await child.line('replaced')
  child.send('block')
  await isKept()
}

/** The thread's connection is cut while the main thread cannot renew. */
export async function connectionIsCut(stage: KeeperStage, cut: () => Promise<unknown>): Promise<void> {
  const { outlives, free, isKept } = await hold(stage, 'spinUntil', '')
  await cut()
  await outlives()
  free()
  await isKept()
}

/** Returns what the client reports about lease renewal: capability, health and warnings. */
export async function keeperOf(hf: Holdfast): Promise<readonly string[]> {
  const worker = await hf.worker({ handlers: [handle(task, () => '')] })
  const { leaseKeeper } = hf.capabilities
  if (leaseKeeper === 'thread') {
    await eventually(async (see) => see((await hf.health()).leases.keeper) === 'thread', 'the thread is there')
  }
  const { keeper } = (await hf.health()).leases
  await worker.stop()
  return [leaseKeeper, keeper]
}
