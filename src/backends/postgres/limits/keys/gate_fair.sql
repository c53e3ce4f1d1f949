-- Sets whether enqueues park the jobs of a queue by key.
--! args: queue text, fair integer
UPDATE holdfast.gate
SET fair = :fair <> 0
WHERE ns = :ns AND lane = :queue
