-- Extends `feed_writer`, which writes a queue's job events, to record moves. A move is a state change that does not
-- finish the job, such as from queued to running.
--
-- An event includes the job's attempt count, which the script may store only after the move. Moves are therefore
-- buffered, and become events later.
--@include streams/feed_writer lib/move_hook

-- All code that moves a job calls `move_feed.add_move`, unless `move_feed` is nil.
if feed_writer.has_moves then move_feed = feed_writer end

-- The buffer is two lists in the same order, so that the ids can be passed to HMGET as they are.
feed_writer.moved_ids, feed_writer.moved_states = {}, {}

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
