--@include streams/feed_writer
--@include lib/move_hook
-- Buffers state changes for the feed, as pairs of an id and a state. They become events later, because the `run` record
-- with the job's attempt count may not be written yet.
feed_writer.moves = {}
if feed_writer.has_moves then move_feed = feed_writer end

function feed_writer.add_move(id, state)
  add(feed_writer.moves, id, state)
end

-- Turns the buffered moves into events. Call it before any of these jobs changes again.
function feed_writer.flush_moves()
  if #feed_writer.moves == 0 then return end
  for index = 1, #feed_writer.moves, 2 do
    local id, state = feed_writer.moves[index], feed_writer.moves[index + 1]
    -- The attempt count is the second field of a `run` record.
    local attempts = string.match(redis.call('HGET', run, id) or '', '^[^|]*|(%d+)') or 0
    feed_writer.add_event(id, state, attempts, '')
  end
  feed_writer.moves = {}
end
