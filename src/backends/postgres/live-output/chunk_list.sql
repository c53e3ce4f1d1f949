-- Lists one page of a live or archived job's chunks, limited by count and size, with the job's state and the number of
-- its `last` value. `octet_length` does not read large values, so only the chunks of the page are fetched.
--! rows: query integer, id text, after bigint, bytes bigint, limit bigint
SELECT input.query, target_job.state, newest.last, page.last_number, page.is_text::integer AS is_text, page.data
FROM unnest(:rows) WITH ORDINALITY AS input (query, id, after, bytes, "limit", i)
CROSS JOIN LATERAL (
  SELECT job.seq, coalesce(batch_state, job.state) AS state
  FROM holdfast.job AS job
  --@include batch_lease_of_job
  WHERE true
    --@include by_id
  UNION ALL
  SELECT archive.seq, archive.state
  FROM holdfast.archive AS archive
  WHERE true
    --@include record_by_id
  LIMIT 1
) AS target_job
CROSS JOIN LATERAL (
  SELECT coalesce(max(chunk.last_number), 0) AS last
  FROM holdfast.job_chunk AS chunk
  WHERE chunk.job_seq = target_job.seq
) AS newest
LEFT JOIN LATERAL (
  SELECT
    chunk.last_number, chunk.is_text, chunk.data,
    sum(octet_length(chunk.data)) OVER earlier - octet_length(chunk.data) AS bytes_before
  FROM holdfast.job_chunk AS chunk
  WHERE chunk.job_seq = target_job.seq AND chunk.last_number > input.after
  WINDOW earlier AS (ORDER BY chunk.last_number ROWS UNBOUNDED PRECEDING)
  ORDER BY chunk.last_number
  LIMIT input."limit"
) AS page ON page.bytes_before < input.bytes
