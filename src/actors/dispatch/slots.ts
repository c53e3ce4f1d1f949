/** Counts the slots of a worker: those in use, and those that claimed jobs wait for. */
import type { WaitingRoom } from './collaborators.ts'

export class Slots {
  /** The slots in use. Handlers that were abandoned after their grace period do not count. */
  running = 0

  /** `reserved` is the one of the `rooms` whose slots no other job may take. */
  constructor(
    public total: number,
    private readonly rooms: readonly WaitingRoom[],
    private readonly reserved: WaitingRoom,
  ) {}

  /** The slots in which a claimed job can start now. */
  get empty(): number {
    return this.total - this.running - this.reserved.slotsWanted
  }

  /** The empty slots that no claimed job waits for. Negative while jobs are prefetched. */
  get free(): number {
    let free = this.total - this.running
    for (const room of this.rooms) free -= room.slotsWanted
    return free
  }
}
