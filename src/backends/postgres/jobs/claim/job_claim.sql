-- Claims ready jobs. If a job is due or past its deadline, it claims nothing and reports that, unless `force` is set.
-- `claim.ts` reads the result by position.
--! arrays
--! args: queues text[], limit bigint, worker_id text, nonce text, lease_ms bigint, force integer, ordinal bigint, types text[], bytes bigint
WITH clock AS MATERIALIZED (
  SELECT us / 1000 AS now, us AS now_us
  FROM (SELECT floor(extract(epoch FROM clock_timestamp()) * 1000000)::bigint AS us) AS tick
),
--@include fence,
--@include claim
--@include claim_result
