-- Sets whether the feed reports every state change. `feed_watch` creates or drops the triggers accordingly.
--! args: stream text, has_moves integer
UPDATE holdfast.stream SET has_moves = $3::integer <> 0 WHERE ns = $1 AND stream = $2::text
