/** Elects the lookout of a group on Redis: the worker that has last written its name to the group's key. */
import type { Lookout } from '../../backend.ts'
import type { RedisSession } from '../session.ts'

/** The key expires, because its group may be gone. */
const EXPIRY_MS = 86_400_000

/** After a failed command, the worker keeps the role. A second lookout only costs claims. */
export class RedisLookout implements Lookout {
  isMine = false
  private term = 0

  constructor(
    private readonly servers: Pick<RedisSession['servers'], 'command'>,
    private readonly key: string,
    private readonly name: string,
  ) {}

  take(): void {
    this.isMine = true
    this.term += 1
    this.servers.command('SET', this.key, [this.key, this.name, 'PX', EXPIRY_MS]).catch(() => {})
  }

  refresh(): void {
    const { term, key } = this
    if (!this.isMine) return
    this.servers
      .command('GET', key, [key])
      .then((holder) => {
        if (holder === null) this.take()
        else if (term === this.term) this.isMine = String(holder) === this.name
      })
      .catch(() => {})
  }
}
