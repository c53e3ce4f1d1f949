-- Finds the deduplication record (`sent`) of an earlier publish with the same nonce. `firsts` holds the first offset
-- that the publish used in each partition.
SELECT firsts
FROM holdfast_sent
WHERE stream_id = :stream_id AND nonce = :nonce
