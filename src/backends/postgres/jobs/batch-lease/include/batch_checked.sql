-- Turns off the guard trigger for this statement and for the rest of its transaction. The statement
-- must check the batches itself, or change only a queue that is locked as limited or shared and so has no batches.
batch_checked AS MATERIALIZED (
  SELECT set_config('holdfast_batch.checked', 'on', true)
)
