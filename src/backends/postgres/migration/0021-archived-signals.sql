-- Keeps the signals of a finished job in `archive.steps`, after its checkpoints, so that a replay can take them over.
-- Signal entries have no `number`, so queries for checkpoints skip them.
CREATE OR REPLACE FUNCTION holdfast.step_take(in_seq bigint, has_signals boolean, is_kept boolean)
RETURNS json LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  entries json[];
BEGIN
  IF EXISTS (SELECT FROM holdfast.job_step WHERE job_seq = in_seq) THEN
    WITH step AS (DELETE FROM holdfast.job_step WHERE job_seq = in_seq RETURNING *)
    SELECT array_agg(
      json_build_object('number', step.number, 'at', step.at, 'head', step.head, 'value', step.value) ORDER BY step.number
    ) INTO entries FROM step WHERE is_kept;
  END IF;
  IF has_signals THEN
    WITH sent AS (DELETE FROM holdfast.job_signal WHERE job_seq = in_seq RETURNING *)
    SELECT entries || array_agg(
      json_build_object('signal', sent.number, 'at', sent.at, 'key', sent.key, 'name', sent.name, 'value', sent.value)
      ORDER BY sent.number
    ) INTO entries FROM sent WHERE is_kept;
  END IF;
  RETURN array_to_json(entries);
END
$body$;
