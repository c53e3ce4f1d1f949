-- Buffers state changes for the feed. They become events later, because the run record with the job's attempt count
-- may not be written yet.
--@include streams/feed_writer lib/move_hook

feed_writer.moved_ids, feed_writer.moved_states = {}, {}
-- A move is a state change. Setting `move_feed` makes all code that moves a job call `add_move`.
if feed_writer.has_moves then move_feed = feed_writer end

function feed_writer.add_move(id, state)
  local index = #feed_writer.moved_ids + 1
  feed_writer.moved_ids[index], feed_writer.moved_states[index] = id, state
end

-- Turns the buffered moves into events. Call it before any of these jobs changes again.
function feed_writer.flush_moves()
  local ids = feed_writer.moved_ids
  if #ids == 0 then return end
  feed_writer.add_events(ids, batch_read('HMGET', Key.runs, ids), feed_writer.moved_states)
  feed_writer.moved_ids, feed_writer.moved_states = {}, {}
end
