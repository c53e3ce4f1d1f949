-- Pins the archive record of an already finished parent, so that retention and partition drops skip it. It may have
-- children to notify, because 0.1.0 finished jobs without notifying any. `news` is the version of the outcome (2 if a
-- replay resolved it), and `telling` marks pending notifications.
--! rows: id text
WITH before_pin AS MATERIALIZED (
  SELECT archive.*, input.i
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.archive AS archive ON true
    --@include record_by_id
),
pinned AS (
  UPDATE holdfast.archive AS archive
  SET
    keep_until = NULL,
    output_until = NULL,
    -- Move the record out of its daily partition: to `archive_undated` (-1) if that exists, or else to day 0.
    expiry_day = CASE WHEN to_regclass('holdfast.archive_undated') IS NULL THEN 0 ELSE -1 END
  FROM before_pin AS input
  WHERE true
    --@include record_by_id
  RETURNING archive.id
)
INSERT INTO holdfast.parent (ns, id, lane, state, seq, news, telling, ended_at, keep_until, output_until, look_at)
SELECT
  :ns, input.id, input.lane, input.state, input.seq,
  1 + (input.made_good_by IS NOT NULL)::integer,
  EXISTS (
    SELECT FROM holdfast.link AS link
    WHERE link.told = 0
      --@include dependencies_of
  ),
  input.finished_at, input.keep_until, input.output_until, least(input.keep_until, input.output_until)
FROM before_pin AS input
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
-- If another session pinned the record first, its retention times are already cleared and must not be copied.
WHERE parent.state IS NULL
RETURNING 1
