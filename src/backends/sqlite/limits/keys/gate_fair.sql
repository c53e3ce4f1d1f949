-- Sets whether enqueues park the jobs of a queue by key.
UPDATE holdfast_gate
SET fair = :fair
WHERE ns = :ns AND lane = :queue
