--@include lib/batch
--@include lib/sequence_flags
-- Writes job events to the queue's `feed` stream, if the namespace has the feed enabled. Each call adds one entry, with
-- pairs of an id and `<state><attempts>\n<code or empty>\n<type>`. Clients relay the entries to the feed's partitions,
-- which live in other cluster slots. The states are those of lib/job_record.lua, plus S (scheduled) and H (waiting for
-- parents). Everything is in one table, because a Lua function has at most 60 upvalues.
local feed_writer = { buffer = {} }
do
  local state = redis.call('HMGET', meta, 'feed', 'sequence')
  feed_writer.is_on, feed_writer.has_moves = state[1], state[1] and (tonumber(state[2]) or 0) >= FEED_MOVES_FLAG
end
if feed_writer.is_on then
  redis.call('XLEN', feed)
  -- If XADD is denied, send it anyway, so that Redis raises its own error before anything is written.
  if not redis.acl_check_cmd('XADD', feed, '*', '0', '0') then redis.call('XADD', feed, '*', '0', '0') end
end

-- Buffers an event. This reads the job's type, so call it before the job is deleted.
function feed_writer.add_event(id, state, attempts, code)
  -- The job type is the second line of the definition.
  local type_ = string.match(redis.call('HGET', defs, id) or '', '^[^\n]*\n([^\n]*)')
  if type_ then add(feed_writer.buffer, id, state .. attempts .. '\n' .. code .. '\n' .. type_) end
end

function feed_writer.write()
  if feed_writer.moves then feed_writer.flush_moves() end
  for from = 1, #feed_writer.buffer, CHUNK do redis.call('XADD', feed, '*', unpack(feed_writer.buffer, from, math.min(from + CHUNK - 1, #feed_writer.buffer))) end
end
