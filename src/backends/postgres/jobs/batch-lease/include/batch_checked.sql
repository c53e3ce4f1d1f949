-- Turns off the guard trigger for this statement, which checks the batches itself.
batch_checked AS MATERIALIZED (
  SELECT set_config('holdfast_batch.checked', 'on', true)
)
