-- Clears the token of a reaped lease, so that a late ack is not mistaken for a resend.
UPDATE holdfast_job
SET token = NULL
WHERE ns = :ns AND id = :id AND token = :token AND state <> 'running'
