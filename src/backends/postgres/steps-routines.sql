-- Deletes the step checkpoints and signals of the finishing job `in_seq`. If the job is retained (`is_kept`), returns
-- them as the JSON array for `archive.steps`, and otherwise NULL. In that array, a checkpoint has its number in the
-- field `number` and a signal in the field `signal`, which is how readers tell them apart.
--
-- This is a function because each of its statements takes a new snapshot. The calling statement may have waited for the
-- job's row, and would miss a checkpoint that was committed during that wait. Sequential scans are disabled because a
-- session keeps its plans, and may have made them while the tables were empty.
CREATE OR REPLACE FUNCTION holdfast.step_take(in_seq bigint, has_signals boolean, is_kept boolean)
RETURNS json LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  entries json[];
BEGIN
  -- Most jobs have no checkpoints, and this check is cheaper than the DELETE.
  IF EXISTS (SELECT FROM holdfast.job_step WHERE job_seq = in_seq) THEN
    WITH step AS (DELETE FROM holdfast.job_step WHERE job_seq = in_seq RETURNING *)
    SELECT array_agg(
      json_build_object('number', step.number, 'at', step.at, 'head', step.head, 'value', step.value)
      ORDER BY step.number
    ) INTO entries FROM step WHERE is_kept;
  END IF;
  IF has_signals THEN
    WITH signal AS (DELETE FROM holdfast.job_signal WHERE job_seq = in_seq RETURNING *),
    validated AS (DELETE FROM holdfast.validated_signal WHERE job_seq = in_seq RETURNING number)
    SELECT entries || array_agg(
      json_build_object(
        'signal', signal.number, 'at', signal.at, 'key', signal.key, 'name', signal.name, 'value', signal.value,
        'is_validated', CASE WHEN signal.number IN (SELECT number FROM validated) THEN 1 END
      )
      ORDER BY signal.number
    ) INTO entries FROM signal WHERE is_kept;
  END IF;
  RETURN array_to_json(entries);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.step_take TO PUBLIC;
