--@include feed_placed
--@include due
-- As due.lua, where the feed may be told of moves.
if fed.has_moves then
  local promote = promote_due
  promote_due = function(set, most)
    for _, member in ipairs(redis.call('ZRANGEBYSCORE', set, '-inf', now, 'LIMIT', 0, most)) do
      add(fed.placed, string.match(member, '^[^:]*:(.*)$') or '', 'Q')
    end
    return promote(set, most)
  end
end
