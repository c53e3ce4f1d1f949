--! rows: queue text
UPDATE holdfast.lane SET pause_since = NULL, pause_by = NULL, pause_reason = NULL
WHERE ns = $1 AND lane = ANY ($2::text[]) AND NOT paused
