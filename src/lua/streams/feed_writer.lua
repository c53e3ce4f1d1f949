-- Writes job events to the queue's `Key.feed` stream, if the feed is enabled (see `FeedState` for the format). Clients
-- relay the entries to the feed's partitions, which live in other cluster slots.
--@include lib/batch

-- Everything is in one table, because a Lua function has at most 60 upvalues. `has_moves` is true if the feed records
-- every state change, and not only finished jobs.
local feed_writer = { buffer = {} }
do
  local is_on, sequence = unpack(redis.call('HMGET', Key.meta, Meta.HAS_FEED, Meta.SEQUENCE))
  feed_writer.is_on, feed_writer.has_moves = is_on, is_on and (tonumber(sequence) or 0) >= Sequence.FEED_MOVES_FLAG
end
if feed_writer.is_on then
  AssertType.stream(Key.feed)
  -- If XADD is denied, send it anyway, so that Redis raises its own error before anything is written.
  if not redis.acl_check_cmd('XADD', Key.feed, '*', '0', '0') then redis.call('XADD', Key.feed, '*', '0', '0') end
end

-- Buffers an event. This reads the job's type, so call it before the job is deleted.
function feed_writer.add_event(id, state, attempts, code)
  local job_type = Definition.job_type(redis.call('HGET', Key.definitions, id) or '')
  if job_type then add_pair(feed_writer.buffer, id, state .. attempts .. '\n' .. code .. '\n' .. job_type) end
end

-- Like `add_event`, for many jobs without an error code. `states` is one `FeedState` for all jobs, or a list.
function feed_writer.add_events(ids, run_records, states)
  -- A definition contains the job's input, so only a few are read at once.
  local DEFINITIONS_PER_READ = 20
  local buffer, find, match = feed_writer.buffer, string.find, string.match
  local length, shared_state = #buffer, type(states) == 'string' and states
  for offset = 0, #ids - 1, DEFINITIONS_PER_READ do
    local last = math.min(offset + DEFINITIONS_PER_READ, #ids)
    local definitions = redis.call('HMGET', Key.definitions, unpack(ids, offset + 1, last))
    for index = offset + 1, last do
      local definition, run_record = definitions[index - offset], run_records[index]
      -- A plain search skips the header and the token faster than a pattern does.
      local header_end = definition and find(definition, '\n', 1, true)
      if header_end then
        local token_end = run_record and find(run_record, '|', 1, true)
        local attempts = token_end and match(run_record, '^%d+', token_end + 1) or '0'
        buffer[length + 1] = ids[index]
        buffer[length + 2] = (shared_state or states[index])
          .. attempts
          .. '\n'
          .. match(definition, '^\n[^\n]*', header_end)
        length = length + 2
      end
    end
  end
end

-- Appends the buffered events. A script calls this once, at its end.
function feed_writer.write()
  if feed_writer.flush_moves then feed_writer.flush_moves() end
  local buffer = feed_writer.buffer
  for first = 1, #buffer, BATCH_CHUNK do
    redis.call('XADD', Key.feed, '*', unpack(buffer, first, math.min(first + BATCH_CHUNK - 1, #buffer)))
  end
end
