--@include streams/feed_writer
--@include lib/move_hook
-- Pairs of an id and a state, of jobs that have moved and whose record, which has their attempts, may have yet to be written.
fed.placed = {}
if fed.has_moves then move_feed = fed end

function fed.add_move(id, state)
  add(fed.placed, id, state)
end

-- Before any of them changes again.
function fed.tell_placed()
  if #fed.placed == 0 then return end
  for at = 1, #fed.placed, 2 do
    local id = fed.placed[at]
    fed.tell(id, fed.placed[at + 1], string.match(redis.call('HGET', run, id) or '', '^[^|]*|(%d+)') or 0, '')
  end
  fed.placed = {}
end
