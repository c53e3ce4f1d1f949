-- Sets whether enqueues park the jobs of a queue by key.
--! args: queue text, fair integer
UPDATE holdfast.gate SET fair = $3::integer <> 0 WHERE ns = $1 AND lane = $2::text
