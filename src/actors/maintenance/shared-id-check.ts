/**
 * Warns if another process uses this worker's id. Both would overwrite one heartbeat record, so the worker list,
 * `explain` and the detection of crashes and unknown job types would be wrong. The check reads the record just before
 * the worker overwrites it. Only a worker that has just started checks, because one of the two always starts later.
 */
import type { Heartbeat } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { ActorServices } from '../kernel/backend-actor.ts'
import { listWorkers } from '../kernel/store-reads.ts'

const CHECK_FOR_MS = 60_000

export class SharedIdCheck {
  private hasWarned = false

  constructor(private readonly services: Pick<ActorServices, 'backend' | 'warn'>) {}

  /** Call this only after a heartbeat was stored. Until then, the record may be that of a dead predecessor. */
  async run({ id, host, pid, upMs }: Heartbeat): Promise<void> {
    if (this.hasWarned || upMs > CHECK_FOR_MS) return
    const { backend, warn } = this.services
    // The heartbeat already reports an unavailable store.
    const { workers } = await listWorkers(backend, DEFAULTS.workerForgetMs).catch(() => ({ workers: [] }))
    const other = workers.find((worker) => worker.id === id && (worker.host !== host || worker.pid !== pid))
    if (other === undefined) return
    this.hasWarned = true
    warn(
      { code: 'WORKER_ID_SHARED', worker_id: id, other_host: other.host, other_pid: other.pid },
      'another process uses the same worker id, so both appear as one worker. Omit the id option, or make it unique',
    )
  }
}
