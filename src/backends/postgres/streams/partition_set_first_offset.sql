-- Sets the offset of each partition's oldest retained event.
--! rows: part integer, first bigint
UPDATE holdfast.part AS part
SET first = input.first
FROM unnest(:rows) AS input (part, first)
WHERE part.part = ANY (ARRAY[input.part]) AND part.ns + 0 = :ns
