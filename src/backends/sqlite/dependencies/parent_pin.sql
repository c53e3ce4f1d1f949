-- Pins the record of a parent that has already finished, so that retention skips it. If release 0.1.0 finished the
-- parent, its children were not notified, and their notifications become pending. `news` is the version of the outcome
-- (2 if a replay resolved it), and `telling` marks pending notifications.
INSERT INTO holdfast_parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  ns, id, lane, state, seq, 1 + (made_good_by IS NOT NULL),
  EXISTS (
    SELECT 1
    FROM holdfast_link AS link
    WHERE link.ns = :ns AND link.parent = :id AND told = 0
  ),
  finished_at, keep_until, output_until,
  min(coalesce(keep_until, output_until), coalesce(output_until, keep_until))
FROM holdfast_archive
WHERE ns = :ns AND id = :id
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
WHERE holdfast_parent.state IS NULL;

UPDATE holdfast_archive
SET keep_until = NULL, output_until = NULL
WHERE ns = :ns AND id = :id
