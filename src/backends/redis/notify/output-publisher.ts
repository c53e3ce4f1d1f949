/**
 * Announces stored live output to other processes. A message has one line for the sender, and one for each hint. The
 * client publishes it after the write, so a denied channel cannot fail the write: viewers then rely on polling.
 */
import type { Clock } from '../../../core/clock.ts'
import type { Random } from '../../../core/random.ts'
import { replyWordOf } from '../connection/errors.ts'
import { finishChannel } from '../key.ts'
import type { RedisSession } from '../session.ts'

/** Every denied command is an entry in the server's ACL log, so a denied PUBLISH is retried only after this delay. */
const DENIED_RETRY_MS = 30_000

export class OutputPublisher {
  private readonly senderLine: string
  private readonly unpublishedHints = new Set<string>()
  private isPublishing = false
  private deniedUntil = Number.NEGATIVE_INFINITY

  constructor(
    private readonly session: RedisSession,
    private readonly clock: Clock,
    random: Random,
  ) {
    this.senderLine = `#${Buffer.from(random.bytes(9)).toString('base64url')}\n`
  }

  isOwnMessage(message: string): boolean {
    return message.startsWith(this.senderLine)
  }

  /** Hints that arrive while a message is in flight share the next message. */
  publish(hints: readonly string[]): void {
    if (this.clock.monotonic() < this.deniedUntil) return
    for (const hint of hints) this.unpublishedHints.add(hint)
    if (!this.isPublishing) void this.publishAll()
  }

  private async publishAll(): Promise<void> {
    const channel = finishChannel(this.session.namespace)
    this.isPublishing = true
    while (this.unpublishedHints.size > 0) {
      const message = this.senderLine + [...this.unpublishedHints].join('\n')
      this.unpublishedHints.clear()
      try {
        await this.session.servers.command('PUBLISH', channel, [channel, message])
      } catch (error) {
        if (replyWordOf(error) === 'NOPERM') this.deniedUntil = this.clock.monotonic() + DENIED_RETRY_MS
      }
    }
    this.isPublishing = false
  }
}
