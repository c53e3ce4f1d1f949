--@include lib/batch
--@include lib/sequence_flags
-- Where the namespace has the feed, `feed` is told what becomes of jobs: one entry for a call, with pairs of an id and `<state><attempts>\n<code or nothing>\n<type>`.
-- It is carried over to the stream from there, which is in other slots. States are those of record.lua, S scheduled, and H waits for others.
-- One table, since a function reaches for few locals around it.
local fed = { told = {} }
do
  local state = redis.call('HMGET', meta, 'feed', 'sequence')
  fed.is_on, fed.has_moves = state[1], state[1] and (tonumber(state[2]) or 0) >= MOVES_TOLD
end
if fed.is_on then
  redis.call('XLEN', feed)
  -- What the server says of it is said best by itself, before anything is written.
  if not redis.acl_check_cmd('XADD', feed, '*', '0', '0') then redis.call('XADD', feed, '*', '0', '0') end
end

-- Before anything is forgotten of it.
function fed.tell(id, state, attempts, code)
  local type_ = string.match(redis.call('HGET', defs, id) or '', '^[^\n]*\n([^\n]*)')
  if type_ then add(fed.told, id, state .. attempts .. '\n' .. code .. '\n' .. type_) end
end

function fed.write()
  if fed.placed then fed.tell_placed() end
  for from = 1, #fed.told, CHUNK do redis.call('XADD', feed, '*', unpack(fed.told, from, math.min(from + CHUNK - 1, #fed.told))) end
end
