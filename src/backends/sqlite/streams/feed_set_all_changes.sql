-- Sets whether the job event feed reports every state change (`has_moves`). When this statement runs, `statement.ts`
-- also creates or drops the triggers of `feed-triggers.ts`.
UPDATE holdfast_stream
SET has_moves = :has_moves
WHERE ns = :ns AND stream = :stream
