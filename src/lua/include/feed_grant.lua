--@include feed_placed
--@include grant
-- As grant.lua, where the feed may be told of moves.
if fed.has_moves then
  local give = grant
  grant = function(...)
    fed.tell_placed()
    local granted = { give(...) }
    for _, id in ipairs(granted[1]) do add(fed.placed, id, 'R') end
    return unpack(granted)
  end
end
