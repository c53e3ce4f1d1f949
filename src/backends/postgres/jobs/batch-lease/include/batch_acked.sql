-- Locks the batches whose members are being acknowledged. The entry '' of `batches` stands for the jobs that are leased
-- in their own rows. `|| '{}'` decodes an array once instead of once per member.
acked_batch AS MATERIALIZED (
  SELECT
    input.number, input.token, lease.epoch, lease.started_at, lease.worker_id, lease.seqs || '{}' AS seqs,
    lease.tids || '{}' AS tids
  FROM unnest(:batches) WITH ORDINALITY AS input (token, number)
  LEFT JOIN LATERAL (
    SELECT *
    FROM holdfast.batch_lease AS lease
    WHERE lease.ns = :ns AND lease.token = input.token
    FOR UPDATE
  ) AS lease ON true
)
