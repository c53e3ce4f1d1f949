-- The token bucket of shared/limits.ts. A bucket's debt is its missing tokens, multiplied by the rate's period.

-- The debt at `now_ms`. A small step back of the clock refills nothing. After a step of more than a minute
-- (`CLOCK_TOLERANCE_MS`), the bucket's age is unknown and it is full.
CREATE OR REPLACE FUNCTION holdfast.bucket_debt(rate_limit bigint, debt bigint, debt_at bigint, now_ms bigint)
RETURNS bigint LANGUAGE sql IMMUTABLE AS $body$
  -- Dividing first keeps the product from overflowing.
  SELECT CASE
    WHEN debt_at > now_ms + 60000 OR now_ms - debt_at > debt / rate_limit THEN 0
    ELSE debt - greatest(0, now_ms - debt_at) * rate_limit
  END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.bucket_debt TO PUBLIC;

-- The whole tokens in the bucket.
CREATE OR REPLACE FUNCTION holdfast.bucket_tokens(per_ms bigint, burst bigint, debt bigint)
RETURNS bigint LANGUAGE sql IMMUTABLE AS $body$
  SELECT greatest(0, burst - (debt + per_ms - 1) / per_ms)
$body$;
GRANT EXECUTE ON FUNCTION holdfast.bucket_tokens TO PUBLIC;

-- The time until the bucket has a token.
CREATE OR REPLACE FUNCTION holdfast.bucket_wait_ms(rate_limit bigint, per_ms bigint, burst bigint, debt bigint)
RETURNS bigint LANGUAGE sql IMMUTABLE AS $body$
  SELECT greatest(0, (debt + per_ms - burst * per_ms + rate_limit - 1) / rate_limit)
$body$;
GRANT EXECUTE ON FUNCTION holdfast.bucket_wait_ms TO PUBLIC;
