-- Records a finished parent's outcome as version 1 (`news`), and whether it has children to notify (`telling`). It also
-- stores when the job and its output would expire, and the time of the first retention check (`look_at`).
INSERT INTO holdfast_parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  :ns, :id, :queue, :state,
  (
    SELECT seq
    FROM holdfast_archive AS archive
    WHERE archive.ns = :ns AND archive.id = :id
  ),
  1,
  EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id
  ),
  :now, :now + :keep_ms, :now + :keep_output_ms, :now + :leave_ms
-- Without a WHERE clause, SQLite could parse the ON of ON CONFLICT as a join condition.
WHERE true
ON CONFLICT (ns, id) DO UPDATE SET
  lane = excluded.lane,
  state = excluded.state,
  seq = excluded.seq,
  news = excluded.news,
  telling = excluded.telling,
  ended_at = excluded.ended_at,
  keep_until = excluded.keep_until,
  output_until = excluded.output_until,
  look_at = excluded.look_at
