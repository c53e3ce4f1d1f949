-- Sets whether the feed reports every state change. `feed_watch` creates or drops the triggers accordingly.
--! args: stream text, has_moves integer
UPDATE holdfast.stream
SET has_moves = :has_moves <> 0
WHERE ns = :ns AND stream = :stream
