-- Lists one page of unfinished jobs, newest first, without payloads. The queue, type and state filters are optional.
--! args: before bigint, type text, queue text, states text, limit bigint, floor bigint
--@include select_unfinished,
  E'\\x' AS payload, NULL::text AS output
FROM holdfast.job
WHERE seq < $2::bigint AND seq >= $7::bigint AND ns = $1 AND ($3::text IS NULL OR type = $3::text) AND ($4::text IS NULL OR lane = $4::text)
  AND ($5::text IS NULL OR state IN (SELECT json_array_elements_text($5::text::json)))
ORDER BY seq DESC LIMIT $6::bigint
