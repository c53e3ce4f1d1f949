/**
 * The messages about jobs that wait for others. The side of the child decides: what a parent tells at its end is a hint, however durable, and a
 * child asks for as long as it waits. So every step can be repeated, and none that is lost leaves a child behind.
 *
 * 1. `dependency.create` notes the child under its parents and says how they stand.
 * 2. `job.enqueue` stores the child as `waiting`.
 * 3. `dependency.create` again: a parent may have ended in between.
 * 4. A parent that ends with children noted under it is given in the reply, until `dependency.due` has heard that they were told. Those of a parent that
 *    completes a store may tell by itself in the same step, as `dependency.notify` does: then they are not named.
 * 5. `dependency.due` gives what is left over: such parents, children whose next question is due, and parents that retention would remove.
 */
import type { Failure, JobId, JobState, TerminalState } from '../../core/job.ts'

export interface Link {
  readonly parent: JobId
  readonly child: JobId
}

export interface ParentStatus {
  readonly state: JobState
  /** It ended badly, and a replay of it in its queue has ended well since, or a replay of that replay. */
  readonly isResolvedByReplay: boolean
  /** That replay, whose output stands for the one of this job. Given with `isResolvedByReplay`. */
  readonly madeGoodBy?: JobId
}

/** Children that `job.get` names unless it is asked for a page of them. */
export const CHILDREN_SEEN = 25

/** From one question of a child, or look at a parent that is to go, to the next: twice as long each time. */
export const LOOK_AGAIN = { firstMs: 2_000, longestMs: 3_600_000 } as const

/** Children that one entry of a reply names. The rest comes when these were told. */
export const CHILDREN_MAX = 500

/** A parent that has ended, with children that nobody has told yet. */
export interface EndedParent {
  readonly parent: JobId
  readonly state: TerminalState
  readonly isResolvedByReplay: boolean
  readonly children: readonly JobId[]
  /** Children that the store has released in the same step, and does not name; absent: none, or whoever waits for jobs has been told. */
  readonly released?: readonly JobId[]
}

/** Absent: nothing that ended here has children to tell. */
export interface WithEndedParents {
  readonly endedParents?: readonly EndedParent[]
}

/** What a child is told of one of its parents. */
export type ParentNotification = Link & (GoodNews | BadNews)

interface GoodNews {
  readonly ended: 'well'
}

export interface BadNews {
  /** `unknown`: the parent is not there. */
  readonly ended: 'badly' | 'unknown'
  /** What the child ends with, if it does. */
  readonly failure: Failure
  readonly keepCancelledMs: number | null
  readonly keepDeadMs: number | null
}

/**
 * `waits`: for other parents, or by its policy. `released`: it is `queued` or `scheduled`. `cancelled`, `dead`: it ended because of this parent.
 * `gone`: it does not wait any more, or is not there.
 */
export type NotificationOutcome = 'waits' | 'released' | 'cancelled' | 'dead' | 'gone'

export interface DependencyProtocol {
  /** null: there is no such job, and nothing was noted. */
  'dependency.create': {
    request: { readonly links: readonly Link[] }
    reply: { readonly parents: readonly (ParentStatus | null)[] }
  }
  /**
   * A parent that ended well is one less to wait for, also one that ended badly where the child's policy is `run`; by `cancel` the child is cancelled,
   * by `wait` it goes on waiting for it. A child for which a parent has been unknown for `lostAfterMs` becomes a dead letter with PARENT_LOST.
   */
  'dependency.notify': {
    request: { readonly news: readonly ParentNotification[]; readonly lostAfterMs: number }
    reply: WithEndedParents & { readonly outcomes: readonly NotificationOutcome[] }
  }
  /**
   * Notes that `told` children know of the end of their parent, and takes back all notes under the parents of `forget`: from then on retention
   * applies to them. Then names up to `limit` of each kind, and puts off the next question of each child that it names, and the next look at each
   * parent that is to go: by 2 s at first, then twice as long each time, up to an hour.
   */
  'dependency.due': {
    request: {
      readonly told: readonly { readonly parent: JobId; readonly children: readonly JobId[] }[]
      readonly forget: readonly JobId[]
      /**
       * For each parent in `forget`, the number of children that the caller found finished. The store skips a parent
       * that has more children now, because a child that was linked in the meantime still needs it.
       */
      readonly finishedChildren?: readonly number[]
      readonly limit: number
    }
    reply: {
      readonly ended: readonly EndedParent[]
      /** Children with the parents that they still wait for. */
      readonly questions: readonly { readonly child: JobId; readonly parents: readonly JobId[] }[]
      /**
       * Parents whose time is over, or that of their output, or that are too many, but for the children noted under them, of which the first
       * CHILDREN_MAX by id are named. `endedAgoMs`: since the parent ended.
       */
      readonly leaving: readonly {
        readonly parent: JobId
        readonly endedAgoMs: number
        readonly children: readonly JobId[]
      }[]
    }
  }
}
