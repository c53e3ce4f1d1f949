-- Appends and deletes live output: the numbered values that a running job streams to its viewers, stored in chunks
-- with one header per job.
--
-- Each header's field is also a member of `Key.step_index`, so that maintenance finds chunks whose job is gone.

local bulk = require('lib/bulk')
local output_headers = require('live-output/output_headers')
local sweep_limits = require('steps/sweep_limits')

-- sweep_limits.lua limits the work of one call. A chunk counts as several deletions, so that a call deletes
-- at most 5,000 chunks. Deleting 20,000 blocked Redis for about 50 ms.
local DELETIONS_PER_CHUNK = 4
-- Deleting this many bytes counts as one more deletion.
local BYTES_PER_DELETION = 4096

local function format_output_header(header)
  return string.format('%s %.0f %.0f %.0f', header.sequence, header.chunk_count, header.last_value, header.bytes)
end

-- Deletes the header in `field`, and as many chunks as this call may delete. Maintenance deletes the other chunks.
local function delete_output(field, id, header_text)
  local header, fields = output_headers.parse(id, header_text), { field }
  -- Delete from the last chunk backwards. Chunks are not read, so their cost is estimated from their average size.
  local average_bytes = header and header.chunk_count > 0 and math.floor(header.bytes / header.chunk_count)
  while header and header.chunk_count > 0 and sweep_limits.can_delete() do
    fields[#fields + 1] = output_headers.chunk_field(header, header.chunk_count)
    header.chunk_count, header.bytes = header.chunk_count - 1, header.bytes - average_bytes
    local cost = DELETIONS_PER_CHUNK + math.floor(average_bytes / BYTES_PER_DELETION)
    sweep_limits.count_deletions(cost)
  end
  bulk.write('HDEL', Key.steps, fields)
  redis.call('ZREM', Key.step_index, field)
  if not header or header.chunk_count == 0 then return end
  -- Chunks remain. Their header moves to another field, so that a new job with this id does not see them.
  local deleted_field = StepFieldName.of(StepField.DELETED_OUTPUT, header.sequence, id)
  redis.call('HSET', Key.steps, deleted_field, format_output_header(header))
  redis.call('ZADD', Key.step_index, 0, deleted_field) -- the score 0 makes it due for maintenance at once
end

-- Appends the `count` chunks of `list` that start at `first_index`. A chunk starts with its end, the number of its last
-- value, by which a resent chunk is recognised.
local function append_output(id, run_record, list, first_index, count)
  local field = output_headers.header_field(id)
  -- The job's number in enqueue order tells its output from that of an earlier job with the same id.
  local sequence = RunRecord.unpadded_sequence(run_record or '') or '0'
  local fields = {}
  local header_text = redis.call('HGET', Key.steps, field)
  local header = output_headers.parse(id, header_text)
  if not header or header.sequence ~= sequence then
    -- A release without live output deleted an earlier job with this id, and left its chunks behind.
    if header then delete_output(field, id, header_text) end
    header = { id = id, sequence = sequence, chunk_count = 0, last_value = 0, bytes = 0 }
  end

  local is_new = header.chunk_count == 0
  for index = first_index, first_index + count - 1 do
    local chunk = list[index]
    local chunk_end = tonumber(OutputChunk.last_value(chunk))
    -- @guard redis-output-ignores-resent-chunk
    if chunk_end > header.last_value then
      header.chunk_count, header.last_value, header.bytes = header.chunk_count + 1, chunk_end, header.bytes + #chunk
      bulk.add_pair(fields, output_headers.chunk_field(header, header.chunk_count), chunk)
    end
  end
  if #fields == 0 then return end
  bulk.add_pair(fields, field, format_output_header(header))
  if is_new then redis.call('ZADD', Key.step_index, sweep_limits.next_sweep_at, field) end
  bulk.write('HSET', Key.steps, fields)
end

return { delete_output = delete_output, append_output = append_output }
