-- Takes away the steps and signals of a job that ends, and gives the steps for its record. A function, since each statement of one looks anew: the statement
-- that has waited for the row of the job does not see the step that was committed meanwhile, which would outlive its job.
CREATE FUNCTION holdfast.step_take(in_seq bigint, has_signals boolean, is_kept boolean)
RETURNS json LANGUAGE plpgsql SET enable_seqscan = off AS $body$
DECLARE
  steps json;
BEGIN
  IF has_signals THEN DELETE FROM holdfast.job_signal WHERE job_seq = in_seq; END IF;
  IF NOT EXISTS (SELECT FROM holdfast.job_step WHERE job_seq = in_seq) THEN RETURN NULL; END IF;
  WITH step AS (DELETE FROM holdfast.job_step WHERE job_seq = in_seq RETURNING *)
  SELECT json_agg(json_build_object('number', step.number, 'at', step.at, 'head', step.head, 'value', step.value) ORDER BY step.number)
  INTO steps FROM step WHERE is_kept;
  RETURN steps;
END
$body$;
-- It has the rights of whoever calls it.
GRANT EXECUTE ON FUNCTION holdfast.step_take TO PUBLIC;
