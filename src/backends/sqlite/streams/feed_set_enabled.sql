-- Enables or disables the job event feed (`is_fed`).
UPDATE holdfast_stream
SET is_fed = :is_fed
WHERE ns = :ns AND stream = :stream
