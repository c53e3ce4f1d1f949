/**
 * Tells jobs that wait for others how those have ended, answers their questions, and lets parents go that nobody waits for any more.
 * A store names an ended parent in the reply of the very call that ended it; what is lost on the way comes back with `dependency.due`, which the
 * reaper asks for. Calls are made one after the other: what ends meanwhile is told together. Where no job waits for another, nothing is called.
 */

import {
  CHILDREN_MAX,
  type EndedParent,
  type Link,
  type ParentNotification,
  type ParentStatus,
  type Reply,
  type Request,
} from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import type { HoldfastError } from '../../core/errors.ts'
import { type Failure, isTerminal, type JobId, type JobState } from '../../core/job.ts'
import type { Warn } from '../../core/telemetry.ts'
import { chunksOf } from '../../core/values/chunks.ts'
import { type Retention, retentionIn } from '../../definitions/retention.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import { readStates } from '../kernel/job-states.ts'
import { childrenAfter } from '../kernel/read-children.ts'

export interface DependencyResolverOptions {
  readonly backend: BackendActor
  readonly retention: Retention
  readonly warn: Warn
  /** Told of each job that has ended because of one that it waited for. */
  readonly onEnded: (id: JobId, state: 'cancelled' | 'dlq', failure: Failure) => void
}

type Told = Request<'dependency.due'>['told'][number]
type Leaving = Reply<'dependency.due'>['leaving'][number]

/** A parent whose children had all finished when they were read. */
interface UnusedParent {
  readonly parent: JobId
  readonly childCount: number
}

/** A child for which a parent has been unknown for so long is a dead letter. */
const LOST_AFTER_MS = 60_000
/** Whoever notes a child under a parent stores it within this time, or never. */
const UNSTORED_MS = 600_000
/** Of each kind, in one reply. */
const LIMIT = 100
/** Children told in one call, and confirmed in one, about: it takes a few milliseconds of the store. */
const AT_ONCE = 500

export class DependencyResolver {
  readonly #options: DependencyResolverOptions
  #asked: Link[] = []
  #unnoted: Link[] = []
  #ended: EndedParent[] = []
  #told: Told[] = []
  #forget: readonly UnusedParent[] = []
  #isDue = false
  #round: Promise<void> | null = null

  constructor(options: DependencyResolverOptions) {
    this.#options = options
  }

  /** Parents that have ended, as a reply names them. */
  tell(parents: readonly EndedParent[]): void {
    const untold = parents.filter(({ children }) => children.length > 0)
    if (untold.length === 0) return
    this.#ended.push(...untold)
    void this.#start()
  }

  /** Children that were just stored: a parent may have ended since they were noted under it. */
  ask(links: readonly Link[]): void {
    if (links.length === 0) return
    this.#asked.push(...links)
    void this.#start()
  }

  /** Children that were stored without a note under their parents. */
  note(links: readonly Link[]): void {
    this.#unnoted.push(...links)
    void this.#start()
  }

  /** Notifies these children now of the parents that have finished. Rejects if the store fails. */
  deliver(links: readonly Link[]): Promise<void> {
    return this.#check(links)
  }

  /** Tells what was left over; resolves when that is done. */
  look(): Promise<void> {
    this.#isDue = true
    return this.#start()
  }

  get isUnderWay(): boolean {
    return this.#round !== null
  }

  /** Waits for what is under way; false: nothing was. */
  async settle(): Promise<boolean> {
    if (this.#round === null) return false
    await this.#round
    return true
  }

  #start(): Promise<void> {
    this.#round ??= this.#run()
    return this.#round
  }

  get #hasMore(): boolean {
    const lists = [this.#asked, this.#unnoted, this.#ended, this.#told, this.#forget]
    return this.#isDue || lists.some(({ length }) => length > 0)
  }

  /** Ends in the very moment in which nothing is left: what comes later begins another round. */
  async #run(): Promise<void> {
    await null
    while (this.#hasMore) await this.#tryStep()
    this.#round = null
  }

  async #tryStep(): Promise<void> {
    try {
      await this.#step()
    } catch (thrown) {
      // The store names all of it again.
      this.#asked = []
      this.#unnoted = []
      this.#ended = []
      this.#told = []
      this.#forget = []
      this.#isDue = false
      const { code, message } = thrown as HoldfastError
      if (code !== 'CLOSED') this.#options.warn({ code, err: message }, 'jobs that wait for others are told later')
    }
  }

  async #step(): Promise<void> {
    if (this.#asked.length + this.#unnoted.length > 0) {
      await this.#check(this.#asked.splice(0))
      await this.#answer(this.#unnoted.splice(0))
      return
    }
    if (this.#ended.length > 0 && this.#told.reduce((sum, { children }) => sum + children.length, 0) < AT_ONCE) {
      const [some = []] = chunksOf(this.#ended, ({ children }) => children.length, { size: AT_ONCE })
      const ended = this.#ended.splice(0, some.length)
      await this.#send(ended.flatMap((parent) => parent.children.map((child) => this.#newsOf(parent, child))))
      this.#told.push(...ended)
      return
    }
    // What others are about to tell is left to them, unless somebody asks for all of it.
    const isMore = this.#isDue || this.#told.some(({ children }) => children.length >= CHILDREN_MAX)
    const told = this.#told.splice(0).map(({ parent, children }) => ({ parent, children }))
    const request = {
      told,
      forget: this.#forget.map(({ parent }) => parent),
      finishedChildren: this.#forget.map(({ childCount }) => childCount),
      limit: isMore ? LIMIT : 0,
    }
    this.#forget = []
    this.#isDue = false
    const { ended, questions, leaving } = await this.#options.backend.ask('dependency.due', request)
    this.#ended.push(...ended)
    if (isMore && [ended, questions, leaving].some(({ length }) => length >= LIMIT)) this.#isDue = true
    await this.#answer(questions.flatMap(({ child, parents }) => parents.map((parent) => ({ parent, child }))))
    if (leaving.length > 0) this.#forget = await this.#withoutChildren(leaving)
  }

  /** What the children of a parent are told; null: it has not ended. */
  #newsOf(
    { parent, ...standing }: { readonly parent: JobId } & Partial<ParentStatus>,
    child: JobId,
  ): ParentNotification {
    const { state, isResolvedByReplay } = standing
    if (state === 'completed' || isResolvedByReplay === true) return { parent, child, ended: 'well' }
    const { cancelledMs: keepCancelledMs, deadMs: keepDeadMs } = retentionIn(this.#options.retention, queueOf(child))
    const ended = state === undefined ? 'unknown' : 'badly'
    return { parent, child, ended, failure: failureOf(parent, state), keepCancelledMs, keepDeadMs }
  }

  async #send(news: readonly ParentNotification[]): Promise<void> {
    for (const some of chunksOf(news, () => 1, { size: AT_ONCE })) {
      const { outcomes } = await this.#options.backend.ask('dependency.notify', {
        news: some,
        lostAfterMs: LOST_AFTER_MS,
      })
      some.forEach((one, index) => {
        const outcome = outcomes[index]
        if (one.ended === 'well' || (outcome !== 'cancelled' && outcome !== 'dead')) return
        this.#options.onEnded(one.child, outcome === 'dead' ? 'dlq' : 'cancelled', one.failure)
      })
    }
  }

  /** Nearly all parents live on: then their states are all that is read. */
  async #check(links: readonly Link[]): Promise<void> {
    const states = await readStates(
      links.map(({ parent }) => parent),
      this.#options.backend,
    )
    const isOver = ({ parent }: Link): boolean => {
      const state = states.get(parent) ?? null
      return state === null || isTerminal(state)
    }
    const over = links.filter(isOver)
    if (over.length > 0) await this.#answer(over)
  }

  /** Notes children under their parents once more, and tells them of those that have ended or are not there. */
  async #answer(links: readonly Link[]): Promise<void> {
    for (const some of chunksOf(links, () => 1, { size: AT_ONCE })) {
      const { parents } = await this.#options.backend.ask('dependency.create', { links: some })
      const news = some.flatMap(({ parent, child }, index) => {
        const standing = parents[index] ?? null
        if (standing !== null && !isTerminal(standing.state)) return []
        return [this.#newsOf({ parent, ...standing }, child)]
      })
      if (news.length > 0) await this.#send(news)
    }
  }

  /** Those whose children have all ended. */
  async #withoutChildren(leaving: readonly Leaving[]): Promise<readonly UnusedParent[]> {
    const states = await readStates(
      leaving.flatMap(({ children }) => children),
      this.#options.backend,
    )
    const free: UnusedParent[] = []
    for (const each of leaving) {
      const childCount = await this.#countIfFinished(each, states)
      if (childCount !== null) free.push({ parent: each.parent, childCount })
    }
    return free
  }

  /** Returns the number of children, or null if one of them has not finished. */
  async #countIfFinished(
    { parent, endedAgoMs, children }: Leaving,
    first: ReadonlyMap<JobId, JobState | null>,
  ): Promise<number | null> {
    const hasEnded = (state: JobState | null): boolean =>
      state === null ? endedAgoMs >= UNSTORED_MS : isTerminal(state)
    let states = first
    let count = 0
    for (let page = children; page.length > 0; ) {
      if (!page.every((id) => hasEnded(states.get(id) ?? null))) return null
      count += page.length
      if (page.length < CHILDREN_MAX) return count
      page = await childrenAfter(parent, page.at(-1) ?? '', this.#options.backend)
      states = await readStates(page, this.#options.backend)
    }
    return count
  }
}

function failureOf(parent: JobId, state: ParentStatus['state'] | undefined): Failure {
  if (state === undefined)
    return { code: 'PARENT_LOST', message: `${parent}, which it waits for, is not there any more` }
  const what = state === 'dlq' ? 'is in the dead letters' : 'was cancelled'
  return { code: 'PARENT_FAILED', message: `${parent}, which it waits for, ${what}` }
}
