-- Clears the token of a reaped lease on an archived job, so that a late ack is not mistaken for a resend.
UPDATE holdfast_archive
SET token = NULL
WHERE ns = :ns AND id = :id AND token = :token
