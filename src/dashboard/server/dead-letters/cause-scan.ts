/**
 * `GET causes`: looks through the dead letters for all viewers of a process together, the newest first, in steps, and for a twentieth of the time at
 * most. It begins when somebody asks, rests when nobody does, and starts anew a while after it has seen all; what was seen is shown until then.
 */

import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises'
import { causeOf, ownWords } from '../../causes.ts'
import type { CauseInfo, Causes } from '../../job-api.ts'
import type { Served } from '../client.ts'
import type { Asked } from '../context.ts'
import { maySee } from '../jobs/job-access.ts'
import { shownFailure } from '../jobs/job-view.ts'
import { CauseCount, type CountedCause } from './cause-count.ts'

const STEP = 200
/** A blank page waits for the first step. Behind it the look makes way for that page, which is often drawn on this very machine. */
const FIRST = { step: 50, restMs: 200 } as const
/** So long it looks at a time, and so many steps at least: most stores have no more dead letters. */
const SPELL_MS = 500
const SPELL_STEPS = 12
/** Whoever asks first waits so long for the first step. */
const ANSWER_MS = 150
/** Rest for each time that was spent. */
const REST = 19
const WANTED_MS = 30_000
/** What was seen so long ago is not shown to whoever comes then. */
const OLD_MS = 60_000
/** From the end of one round to the next, and for each call that it took: an open page costs a store next to nothing. */
const FRESH_MS = 15_000
const FRESH_MS_EACH = 2_000

class CauseLook {
  readonly #served: Served
  #shown = new CauseCount()
  #isOver = false
  #round = this.#shown
  #cursor: string | null = null
  #wantedUntil = 0
  #lookedAt = 0
  #work: Promise<void> | null = null
  /** The first step since it rested. */
  #first: Promise<unknown> | null = null

  constructor(served: Served) {
    this.#served = served
  }

  async read(): Promise<{ readonly count: CauseCount; readonly isOver: boolean }> {
    const now = performance.now()
    this.#wantedUntil = now + WANTED_MS
    if (this.#work === null && now - this.#lookedAt > OLD_MS) this.#beginAnew()
    this.#work ??= this.#go().finally(() => {
      this.#work = null
      this.#first = null
    })
    // Who asks is told when the store does not answer; later looks are tried again by whoever asks next.
    this.#work.catch(() => {})
    await Promise.race([this.#first, rest(ANSWER_MS)])
    return { count: this.#shown, isOver: this.#isOver }
  }

  #beginAnew(): void {
    this.#round = new CauseCount()
    this.#shown = this.#round
    this.#isOver = false
    this.#cursor = null
  }

  async #go(): Promise<void> {
    const first = this.#step(FIRST.step)
    this.#first = first
    await rest((await first) ? FRESH_MS : FIRST.restMs)
    while (performance.now() < this.#wantedUntil) {
      const startedAt = performance.now()
      const isEnd = await this.#spell(startedAt + SPELL_MS)
      const spentMs = this.#lookedAt - startedAt
      await rest(Math.max(spentMs * REST, isEnd ? FRESH_MS + (this.#shown.looked / STEP) * FRESH_MS_EACH : 0))
    }
  }

  /** Gives whether a round has ended. */
  async #spell(until: number): Promise<boolean> {
    for (let steps = 0; steps < SPELL_STEPS || performance.now() < until; steps += 1) {
      if (await this.#step(STEP)) return true
      // The memory store answers without a turn of the event loop: the process would stand still for the whole spell.
      await nextTurn()
    }
    return false
  }

  /** Gives whether a round has ended. */
  async #step(limit: number): Promise<boolean> {
    const page = await this.#served.list({ state: 'dlq', limit, cursor: this.#cursor, within: SPELL_MS })
    for (const job of page.jobs) this.#round.add(job)
    this.#cursor = page.cursor
    this.#lookedAt = performance.now()
    if (this.#cursor !== null) return false
    this.#shown = this.#round
    this.#isOver = true
    this.#round = new CauseCount()
    return true
  }
}

/** Keeps no process alive. */
const rest = (ms: number): Promise<void> => pause(ms, undefined, { ref: false })

const looks = new WeakMap<Served, CauseLook>()

export async function showCauses({ served, access, query, redact }: Asked): Promise<Causes> {
  const look = looks.get(served) ?? new CauseLook(served)
  looks.set(served, look)
  const { count, isOver } = await look.read()
  const nowMs = served.now()
  const queue = query.get('queue') || null
  const isVisible = (each: string): boolean => maySee(access, each) && (queue === null || queue === each)
  const causes = count.told({ isVisible, type: query.get('type') || null, nowMs })
  return { nowMs, causes: causes.map((cause) => shown(cause, redact)), looked: count.looked, isOver }
}

function shown({ failure, isSame, ...cause }: CountedCause, redact: Asked['redact']): CauseInfo {
  if (failure === null || cause.id === 'other') return cause
  const seen = shownFailure(failure, cause.types[0] ?? '', redact)
  return { ...cause, text: isSame ? ownWords(seen) : causeOf(seen).text }
}
