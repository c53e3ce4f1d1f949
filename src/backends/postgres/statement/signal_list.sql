--! rows: query integer, seq bigint
SELECT input.query, sent.* FROM unnest($2::integer[], $3::bigint[]) AS input (query, seq) CROSS JOIN LATERAL (
  SELECT number, at, name, value FROM holdfast.job_signal WHERE job_seq = input.seq AND name IS NOT NULL AND $1::integer IS NOT NULL ORDER BY number
) AS sent
