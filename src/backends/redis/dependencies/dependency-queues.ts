/**
 * Scripts that finish jobs have a variant that also handles dependencies and writes the job event feed. This file
 * tracks which queues need that variant, and buffers the finished parents that it reports until the next reply.
 */

import type { TerminalState } from '../../../core/job.ts'
import { VariantNeed } from '../../../lua/key-map/codes.ts'
import { ParentFlag, ParentState } from '../../../lua/key-map/records.ts'
import type { FinishedParent, WithFinishedParents } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { decodeLetter, listOf, textOf } from '../reply.ts'

export const TERMINAL_STATE_CODES: Readonly<Record<string, TerminalState>> = {
  [ParentState.COMPLETED]: 'completed',
  [ParentState.CANCELLED]: 'cancelled',
  [ParentState.DEAD]: 'dlq',
}

/** Each entry has the parent's id, its state letter (followed by `g` if a replay resolved it), and its children. */
export function readFinishedParents(queue: string, reply: RedisReply | undefined): readonly FinishedParent[] {
  return listOf(reply).map((each) => {
    const [id = '', state = '', ...children] = listOf(each).map(textOf)
    return {
      parent: `${queue}/${id}`,
      state: decodeLetter(TERMINAL_STATE_CODES, state[0]),
      isResolvedByReplay: state.endsWith(ParentFlag.RESOLVED_BY_REPLAY),
      children,
    }
  })
}

export class DependencyQueues {
  /** The queues whose jobs must finish through the dependency variants of scripts, and the reason. */
  private readonly queues = new Map<string, 'dependencies' | 'feed'>()
  /** Every message that can finish jobs empties this buffer, so it needs no limit. */
  private finishedParents: FinishedParent[] = []
  /** Called when a script has written feed events in a queue. */
  onFeedWritten: (queue: string) => void = () => {}

  /** True if the queue is known to have dependencies. A queue that only writes the feed does not count. */
  has(queue: string): boolean {
    return this.queues.get(queue) === 'dependencies'
  }

  needsVariant(queue: string): boolean {
    return this.queues.has(queue)
  }

  add(queue: string): void {
    this.queues.set(queue, 'dependencies')
  }

  /**
   * Reads the values that a dependency-aware script appends to its reply: the parents that it finished, a
   * `VariantNeed`, and 1 if it wrote feed events.
   */
  readReply(queue: string, [parentEntries, need, hasWrittenFeed]: readonly RedisReply[]): void {
    if (hasWrittenFeed === 1) this.onFeedWritten(queue)
    this.finishedParents.push(...readFinishedParents(queue, parentEntries))
    if (need === VariantNeed.NONE) this.queues.delete(queue)
    else this.queues.set(queue, need === VariantNeed.FEED_ONLY ? 'feed' : 'dependencies')
  }

  /** Empties the buffer of finished parents into the reply of a message that may have finished them. */
  takeFinished(): WithFinishedParents {
    if (this.finishedParents.length === 0) return {}
    const finishedParents = this.finishedParents
    this.finishedParents = []
    return { finishedParents }
  }
}
