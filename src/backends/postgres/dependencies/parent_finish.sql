-- Records a finished parent's outcome as version 1 (`news`), and whether it has children to notify (`telling`). It also
-- stores when the job and its output would expire, and the time of the first retention check (`look_at`).
--! rows: id text, queue text, state text, keep_ms bigint, keep_output_ms bigint, leave_ms bigint
WITH clock AS MATERIALIZED (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint AS now)
INSERT INTO holdfast.parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  :ns, input.id, input.lane, input.state,
  (
    SELECT archive.seq
    FROM holdfast.archive AS archive
    WHERE true
      --@include record_by_id
  ),
  1,
  EXISTS (
    SELECT FROM holdfast.link AS link
    WHERE true
      --@include dependencies_of
  ),
  now, now + input.keep_ms, now + input.keep_output_ms, now + input.leave_ms
FROM clock, unnest(:rows) AS input (id, lane, state, keep_ms, keep_output_ms, leave_ms)
ON CONFLICT (id, ns) DO UPDATE SET
  lane = excluded.lane,
  state = excluded.state,
  seq = excluded.seq,
  news = excluded.news,
  telling = excluded.telling,
  ended_at = excluded.ended_at,
  keep_until = excluded.keep_until,
  output_until = excluded.output_until,
  look_at = excluded.look_at
RETURNING 1
