-- Deletes the checkpoints and signals of a finishing job, and returns them for `archive.steps` if the job is retained.
-- Signals follow the checkpoints and have no `number`, so queries for checkpoints skip them.
--
-- Each statement of a function takes a new snapshot. The calling statement may have waited for the job's row, and would
-- miss a checkpoint that was committed during that wait.
CREATE OR REPLACE FUNCTION holdfast.step_take(in_seq bigint, has_signals boolean, is_kept boolean)
RETURNS json LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  entries json[];
BEGIN
  IF EXISTS (SELECT FROM holdfast.job_step WHERE job_seq = in_seq) THEN
    WITH step AS (DELETE FROM holdfast.job_step WHERE job_seq = in_seq RETURNING *)
    SELECT array_agg(
      json_build_object('number', step.number, 'at', step.at, 'head', step.head, 'value', step.value)
      ORDER BY step.number
    ) INTO entries FROM step WHERE is_kept;
  END IF;
  IF has_signals THEN
    WITH signal AS (DELETE FROM holdfast.job_signal WHERE job_seq = in_seq RETURNING *)
    SELECT entries || array_agg(
      json_build_object(
        'signal', signal.number, 'at', signal.at, 'key', signal.key, 'name', signal.name, 'value', signal.value
      )
      ORDER BY signal.number
    ) INTO entries FROM signal WHERE is_kept;
  END IF;
  RETURN array_to_json(entries);
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.step_take TO PUBLIC;
