/** Gives `holdfast move` its own connection, whose timeouts allow for large pages and for open transactions. */
import { HoldfastError, isHoldfastError } from '../../../core/errors.ts'
import { type MoveMark, type Mover, moveTakenOver } from '../../mover.ts'
import { sqlMover } from '../../sql/move/mover.ts'
import { type MoveAccess, readMark, swapMark } from '../../sql/move/tables.ts'
import { type Plan, read } from '../../sql/plan.ts'
import { listPartsWithOffsets, type StreamRow } from '../../sql/streams/partition.ts'
import { listTopics, moveLate } from '../../sql/topics/topic.ts'
import { type OpenOptions, openDatabase } from '../connection/connect.ts'
import type { Call, Database, QueryReply } from '../connection/database.ts'
import type { PostgresLocation } from '../connection/location.ts'
import { releaseAll } from '../jobs/deferred-releases.ts'
import { SchemaChange } from '../maintenance/schema-change.ts'
import { NO_TRANSACTION_TIMEOUT } from '../maintenance/statements.ts'
import type { Runner } from '../runner.ts'
import { GUARDED_TABLES, guardsSql, PASS_GUARDS } from './guards.ts'
import { type MoveState, Session } from './session.ts'

const LIMITS = { statementMs: 120_000, answerMs: 125_000, idleMs: 30_000, sendMs: 120_000, lockMs: 60_000 }
/** The statistics describe neither a target that is being filled, nor a source that has just received a backlog. */
const SETTINGS = `SELECT set_config('enable_seqscan', 'off', true), set_config('enable_sort', 'off', true),
  set_config('jit', 'off', true), set_config('plan_cache_mode', 'force_custom_plan', true)`
/** A flushed commit also flushes all earlier ones. */
const FLUSH_COMMIT =
  "SELECT set_config('synchronous_commit', 'on', true) WHERE current_setting('synchronous_commit') = 'off'"
const COUNT_DEFERRED = `SELECT (SELECT count(*) FROM holdfast.sequence_deferred WHERE namespace_id = :ns)
  + (SELECT count(*) FROM holdfast.deduplication_deferred WHERE namespace_id = :ns) AS count`

function* finishDeferredWork(): Plan<void> {
  yield* releaseAll()
  for (const topic of yield* listTopics()) yield* moveLate(topic)
  const streams = yield* read<StreamRow>('stream_list', [{}])
  yield* listPartsWithOffsets(streams.map(({ stream_id }) => stream_id))
}

export class PostgresMoveAccess implements MoveAccess {
  readonly dialect = 'postgres'
  readonly mover: Mover = sqlMover(this)

  private constructor(
    private readonly db: Database,
    private readonly runner: Runner,
    private readonly state: MoveState,
  ) {}

  static async open(location: PostgresLocation, options: OpenOptions, runner: Runner): Promise<PostgresMoveAccess> {
    // The backend's own connections have already reported the warnings.
    const db = await openDatabase(location, { ...options, warn: () => {}, limits: LIMITS })
    const state = { schema: location.schema, ns: runner.ns, filledTables: new Map(), highestPosition: 0 }
    return new PostgresMoveAccess(db, runner, state)
  }

  query<Selected>(text: string, values?: readonly unknown[]): Promise<readonly Selected[]> {
    return new Session(this.sendAlone, this.state).query(text, values)
  }

  /** Sends a whole transaction at once. */
  private readonly sendAlone: Database['query'] = async (statement, values, mode = 'object') => {
    const call: Call = { statement: { ...statement, isOnce: false, isUnnamed: true }, values, mode }
    await this.db.transaction(async (_, deferred) => {
      deferred.add({ statement: { name: 'move_settings', text: SETTINGS }, values: [], mode })
      deferred.add(call)
    })
    return call.reply as QueryReply
  }

  write<T>(fence: string, work: (session: Session) => Promise<T>): Promise<T> {
    return this.db.transaction(async (query) => {
      const session = new Session(query, this.state)
      await session.execute(`${SETTINGS}; ${NO_TRANSACTION_TIMEOUT}; ${PASS_GUARDS}`)
      const mark = await readMark(session, 'FOR SHARE')
      if (mark?.text !== fence || !mark.isClosed) throw moveTakenOver()
      return work(session)
    })
  }

  /** Runs a durable transaction. Its `lock` waits for open transactions without blocking other namespaces for long. */
  private change<T>(
    work: (session: Session, lock: (tables: readonly string[]) => Promise<void>) => Promise<T>,
  ): Promise<T> {
    const { db, state } = this
    const change = new SchemaChange({
      db,
      wiring: db.wiring,
      schema: state.schema,
      timeoutMs: LIMITS.lockMs,
      isMove: true,
    })
    return change.run(async (query) => {
      const session = new Session(query, state)
      await session.execute(FLUSH_COMMIT)
      return work(session, (tables) => change.lock(query, tables))
    })
  }

  setMark(from: string | null, to: MoveMark): Promise<boolean> {
    return this.change(async (session, lock) => {
      await this.requireOwner(session)
      const wasClosed = (await readMark(session, 'FOR NO KEY UPDATE'))?.isClosed ?? false
      if (!(await swapMark(session, from, to))) return false
      if (wasClosed === to.isClosed) return true
      await lock(GUARDED_TABLES)
      await session.execute(guardsSql(this.state.ns, to.isClosed))
      return true
    })
  }

  private async requireOwner(session: Session): Promise<void> {
    const [other] = await session.query<{ owner: string }>(
      `SELECT relowner::regrole::text AS owner FROM pg_catalog.pg_class
      WHERE oid = ?::text::regclass AND NOT pg_has_role(relowner, 'USAGE')`,
      [session.nameOf('job')],
    )
    if (other === undefined) return
    const { server } = this.db.facts
    const message = `PostgreSQL at ${server}: holdfast move creates triggers, so it must connect as ${other.owner}, the role that owns the tables`
    throw new HoldfastError('STORE_DENIED', message, { details: { outcome: 'refused', server } })
  }

  /** On a closed store, any remaining work runs into a guard. */
  async flush(): Promise<boolean> {
    try {
      for (let before = Number.POSITIVE_INFINITY; ; ) {
        await this.runner.run(finishDeferredWork)
        const remaining = (await this.query<{ count: number }>(COUNT_DEFERRED))[0]?.count ?? 0
        if (remaining === 0 || remaining >= before) return remaining === 0
        before = remaining
      }
    } catch (error) {
      if (isHoldfastError(error) && error.code === 'STORE_MOVED') return false
      throw error
    }
  }

  async finishImport(fence: string): Promise<void> {
    const { filledTables, highestPosition } = this.state
    for (const table of filledTables.keys())
      await this.write(fence, (session) => session.execute(`ANALYZE holdfast.${table}`))
    await this.change(async (session, lock) => {
      // This write also gives the commit something to flush.
      if (!(await swapMark(session, fence, { text: fence, isClosed: true }))) throw moveTakenOver()
      const [next = 0] = await session.numberJobs([highestPosition])
      if (next >= highestPosition) return
      // Without the lock, an enqueue of another namespace could take a number that this statement hands out again.
      await lock(['job'])
      await session.query(
        "SELECT setval(name, greatest(nextval(name), ?::bigint)) FROM pg_get_serial_sequence(?, 'seq') AS name",
        [highestPosition, session.nameOf('job')],
      )
    })
  }

  close(): Promise<void> {
    return this.db.close()
  }
}
