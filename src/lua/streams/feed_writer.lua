--@include lib/batch
--@include lib/sequence_flags
-- Writes job events to the queue's `feed` stream, if the namespace has the feed enabled. Each call adds one entry, with
-- pairs of an id and `<state><attempts>\n<code or empty>\n<type>`. Clients relay the entries to the feed's partitions,
-- which live in other cluster slots. The states are those of lib/job_record.lua, plus S (scheduled) and H (waiting for
-- parents). Everything is in one table, because a Lua function has at most 60 upvalues.
local feed_writer = { buffer = {} }
do
  local is_on, sequence = unpack(redis.call('HMGET', meta, 'feed', 'sequence'))
  feed_writer.is_on, feed_writer.has_moves = is_on, is_on and (tonumber(sequence) or 0) >= FEED_MOVES_FLAG
end
if feed_writer.is_on then
  redis.call('XLEN', feed)
  -- If XADD is denied, send it anyway, so that Redis raises its own error before anything is written.
  if not redis.acl_check_cmd('XADD', feed, '*', '0', '0') then redis.call('XADD', feed, '*', '0', '0') end
end

-- Buffers an event. This reads the job's type, so call it before the job is deleted.
function feed_writer.add_event(id, state, attempts, code)
  -- The job type is the second line of the definition.
  local job_type = string.match(redis.call('HGET', defs, id) or '', '^[^\n]*\n([^\n]*)')
  if job_type then add(feed_writer.buffer, id, state .. attempts .. '\n' .. code .. '\n' .. job_type) end
end

function feed_writer.write()
  if feed_writer.moves then feed_writer.flush_moves() end
  local buffer = feed_writer.buffer
  for first = 1, #buffer, CHUNK do
    redis.call('XADD', feed, '*', unpack(buffer, first, math.min(first + CHUNK - 1, #buffer)))
  end
end
