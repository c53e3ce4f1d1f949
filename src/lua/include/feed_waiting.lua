--@include feed_placed
--@include waiting
-- As waiting.lua, where the feed may be told of moves.
if fed.has_moves then
  local put_ready, put_later = place_ready, place_later
  place_ready = function(id, ...)
    put_ready(id, ...)
    add(fed.placed, id, 'Q')
  end
  place_later = function(set, id, ...)
    local at = #fed.placed
    put_later(set, id, ...)
    -- In a topic that has called place_ready, whose word is written over.
    fed.placed[at + 1], fed.placed[at + 2] = id, set == retrying and 'W' or 'S'
  end
end
