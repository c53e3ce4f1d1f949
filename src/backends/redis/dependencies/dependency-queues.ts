/** Queues in which this process has met links, and parents that ended there, kept until the next reply that can tell of them. */
import type { TerminalState } from '../../../core/job.ts'
import type { EndedParent, WithEndedParents } from '../../protocol/index.ts'
import type { RedisReply } from '../connection/servers.ts'
import { listOf, meaningOf, textOf } from '../reply.ts'

export const ENDED: Readonly<Record<string, TerminalState>> = { C: 'completed', K: 'cancelled', D: 'dlq' }

/** What is beyond is left to `dependency.due`. */
const KEPT_MAX = 1000

/** Of each its id, the letter of its state and `g` when a replay made it good, and children. */
export function readEnded(queue: string, reply: RedisReply | undefined): readonly EndedParent[] {
  return listOf(reply).map((each) => {
    const [id = '', state = '', ...children] = listOf(each).map(textOf)
    return {
      parent: `${queue}/${id}`,
      state: meaningOf(ENDED, state[0]),
      isResolvedByReplay: state.endsWith('g'),
      children,
    }
  })
}

export class DependencyQueues {
  private readonly queues = new Set<string>()
  private ended: EndedParent[] = []
  /** Told of queues where jobs have ended and the feed is to hear of it. */
  onFed: (queue: string) => void = () => {}

  has(queue: string): boolean {
    return this.queues.has(queue)
  }

  met(queue: string): void {
    this.queues.add(queue)
  }

  /** What a script that minds links answers behind its own: the parents that it has ended, 1 when no links are left, and 1 when the feed was told. */
  hear(queue: string, [ended, isOver, isFed]: readonly RedisReply[]): void {
    if (isFed === 1) this.onFed(queue)
    if (this.ended.length < KEPT_MAX) this.ended.push(...readEnded(queue, ended))
    if (isOver === 1) this.queues.delete(queue)
  }

  /** For the reply to whatever may have ended them. */
  news(): WithEndedParents {
    if (this.ended.length === 0) return {}
    const endedParents = this.ended
    this.ended = []
    return { endedParents }
  }
}
