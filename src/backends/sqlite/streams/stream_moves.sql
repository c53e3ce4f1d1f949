-- `feed-triggers.ts` makes or drops the triggers with it.
UPDATE holdfast_stream SET has_moves = :has_moves WHERE ns = :ns AND stream = :stream
