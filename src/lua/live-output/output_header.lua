-- A job's live output is a series of values, numbered from 1 and stored in chunks. A chunk's end is the number of its
-- last value. Chunks are fields of `Key.steps` (see `StepField`), so the scripts that finish jobs need no further key.
--
-- The header is `<sequence> <chunk count> <end of the last chunk> <total bytes>`. The sequence is the job's number in
-- enqueue order, and separates its chunks from those of an earlier job with the same id.
local function parse_output_header(id, text)
  local sequence, count, last, bytes = string.match(text or '', '^(%d+) (%d+) (%d+) (%d+)$')
  if not sequence or #count > 9 then return nil end
  return { id = id, sequence = sequence, count = tonumber(count), last = tonumber(last), bytes = tonumber(bytes) }
end

local function output_header_field(id)
  return StepField.OUTPUT_HEADER .. ' ' .. id
end

-- Chunks are numbered from 1 without gaps.
local function chunk_field(header, number)
  return StepField.OUTPUT_CHUNK .. number .. ' ' .. header.sequence .. ' ' .. header.id
end
