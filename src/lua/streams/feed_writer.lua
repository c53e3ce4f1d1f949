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

-- Like `add_event`, for many jobs without a code. `run_texts` holds their `run` records, and `states` is one letter for
-- all jobs or a list of letters.
function feed_writer.add_events(ids, run_texts, states)
  -- A definition contains the job's input, so only a few are read at once.
  local DEFINITIONS_PER_READ = 20
  local buffer, find, match = feed_writer.buffer, string.find, string.match
  local length, shared_state = #buffer, type(states) == 'string' and states
  for offset = 0, #ids - 1, DEFINITIONS_PER_READ do
    local last = math.min(offset + DEFINITIONS_PER_READ, #ids)
    local definitions = redis.call('HMGET', defs, unpack(ids, offset + 1, last))
    for index = offset + 1, last do
      local def, run_text = definitions[index - offset], run_texts[index]
      -- A plain search skips the header and the token faster than a pattern does.
      local header_end = def and find(def, '\n', 1, true)
      if header_end then
        local token_end = run_text and find(run_text, '|', 1, true)
        local attempts = token_end and match(run_text, '^%d+', token_end + 1) or '0'
        buffer[length + 1] = ids[index]
        buffer[length + 2] = (shared_state or states[index]) .. attempts .. '\n' .. match(def, '^\n[^\n]*', header_end)
        length = length + 2
      end
    end
  end
end

function feed_writer.write()
  if feed_writer.flush_moves then feed_writer.flush_moves() end
  local buffer = feed_writer.buffer
  for first = 1, #buffer, CHUNK do
    redis.call('XADD', feed, '*', unpack(buffer, first, math.min(first + CHUNK - 1, #buffer)))
  end
end
