-- Enables or disables the job event feed (`is_fed`).
--! rows: stream text, is_fed integer
UPDATE holdfast.stream AS stream
SET is_fed = input.is_fed <> 0
FROM unnest(:rows) AS input (stream, is_fed)
WHERE stream.ns = :ns AND stream.stream = input.stream
