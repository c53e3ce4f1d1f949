/**
 * The triggers that write non-terminal state changes to the job event feed. They exist only while a namespace requests
 * these events, so other namespaces pay nothing. They fire on every connection, including a caller's transaction.
 */

const FEED_PARTITION = `(
  SELECT part.partition_id FROM holdfast_stream AS stream JOIN holdfast_stream_partition AS part USING (stream_id)
  WHERE stream.namespace_id = NEW.namespace_id AND stream.stream = '$jobs' AND stream.is_feed_enabled = 1
  AND part.partition = NEW.seq % stream.partitions
)`
/** Stored feed events name the queue `lane`. */
const EVENT_JSON = `json_object(
  'id', NEW.id, 'lane', NEW.queue, 'type', NEW.type, 'state', NEW.state, 'attempt', NEW.attempts, 'at', NEW.updated_at
)`
/** An event's key is the partition's id shifted left by 40 bits, plus its offset. */
const APPEND_EVENT = `UPDATE holdfast_stream_partition SET last = last + 1 WHERE partition_id = ${FEED_PARTITION};
INSERT INTO holdfast_event (seq, at, type, key, payload)
SELECT (partition_id << 40) | last, NEW.updated_at, NEW.state, NEW.id, ${EVENT_JSON} FROM holdfast_stream_partition WHERE partition_id = ${FEED_PARTITION};`
/**
 * A job with parents is inserted like any other and set to `waiting` in the same transaction. Its first state was never
 * visible, so this statement overwrites that event.
 */
const OVERWRITE_EVENT = `UPDATE holdfast_event SET type = NEW.state, payload = ${EVENT_JSON} WHERE seq = (
  SELECT seq FROM holdfast_event WHERE seq > ${FEED_PARTITION} << 40 AND seq < (${FEED_PARTITION} + 1) << 40 AND key = NEW.id ORDER BY seq DESC LIMIT 1
);`

const TRIGGERS = [
  { name: 'new', after: 'INSERT', when: '1', body: APPEND_EVENT },
  { name: 'move', after: 'UPDATE OF state', when: "NEW.state NOT IN (OLD.state, 'waiting')", body: APPEND_EVENT },
  { name: 'hold', after: 'UPDATE OF state', when: "NEW.state = 'waiting'", body: OVERWRITE_EVENT },
] as const

/** Returns the statements that create or drop the triggers of a namespace. */
export function feedTriggers(ns: number, isOn: boolean): string {
  return TRIGGERS.map(({ name, after, when, body }) => {
    const trigger = `holdfast_feed_${name}_${ns}`
    if (!isOn) return `DROP TRIGGER IF EXISTS ${trigger};`
    return `CREATE TRIGGER IF NOT EXISTS ${trigger} AFTER ${after} ON holdfast_job WHEN NEW.namespace_id = ${ns} AND ${when} BEGIN ${body} END;`
  }).join('\n')
}
