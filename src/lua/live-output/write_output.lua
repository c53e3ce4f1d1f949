--@include live-output/output_header
-- Appends and deletes live output. This is part of the checkpoint store, and shares its `deletions_left`. The name of
-- every header field is also a member of `stepped`, so that maintenance finds chunks whose job no longer exists.

-- A chunk counts as several deletions, so that one script deletes at most 5,000 chunks. Deleting 20,000 blocked Redis
-- for about 50 ms (measured 2026-12-26).
local DELETIONS_PER_CHUNK = 4
-- Deleting this many bytes counts as one more deletion.
local BYTES_PER_DELETION = 4096

local function format_output_header(header)
  return string.format('%s %.0f %.0f %.0f', header.sequence, header.count, header.last, header.bytes)
end

-- Deletes the header in `field`, and as many chunks as `deletions_left` allows. Maintenance deletes the other chunks.
local function delete_output(field, id, header_text)
  local header, fields = parse_output_header(id, header_text), { field }
  local chunk_bytes = header and header.count > 0 and math.floor(header.bytes / header.count)
  while header and header.count > 0 and deletions_left > 0 do
    fields[#fields + 1] = chunk_field(header, header.count)
    header.count, header.bytes = header.count - 1, header.bytes - chunk_bytes
    deletions_left = deletions_left - DELETIONS_PER_CHUNK - math.floor(chunk_bytes / BYTES_PER_DELETION)
  end
  write('HDEL', steps, fields)
  redis.call('ZREM', stepped, field)
  if not header or header.count == 0 then return end
  local deleted_field = 'd' .. header.sequence .. ' ' .. id
  redis.call('HSET', steps, deleted_field, format_output_header(header))
  redis.call('ZADD', stepped, 0, deleted_field)
end

-- Appends the `count` chunks of `list` that start at `first_index`. A resent chunk is recognised by its end.
function Checkpoints.append_output(id, run_text, list, first_index, count)
  local field, sequence, fields = 'o ' .. id, output_sequence(run_text) or '0', {}
  local header_text = redis.call('HGET', steps, field)
  local header = parse_output_header(id, header_text)
  if not header or header.sequence ~= sequence then
    -- A release without live output deleted an earlier job with this id, and left its chunks behind.
    if header then delete_output(field, id, header_text) end
    header = { id = id, sequence = sequence, count = 0, last = 0, bytes = 0 }
  end
  local is_new = header.count == 0
  for index = first_index, first_index + count - 1 do
    local chunk = list[index]
    local chunk_end = tonumber(string.match(chunk, '^%d+'))
    -- @guard redis-output-ignores-resent-chunk
    if chunk_end > header.last then
      header.count, header.last, header.bytes = header.count + 1, chunk_end, header.bytes + #chunk
      add(fields, chunk_field(header, header.count), chunk)
    end
  end
  if #fields == 0 then return end
  add(fields, field, format_output_header(header))
  if is_new then redis.call('ZADD', stepped, next_check, field) end
  write('HSET', steps, fields)
end
