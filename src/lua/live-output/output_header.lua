-- A job's live output shares the `steps` hash with its checkpoints, so the scripts that finish jobs need no further
-- key. The fields are:
-- - `o <id>`: the header, `<sequence> <chunk count> <end of the last chunk> <total bytes>`.
-- - `c<number> <sequence> <id>`: a chunk, `<end> <data>`. Chunks are numbered from 1 without gaps.
-- - `d<sequence> <id>`: the header of a deleted job whose chunks are not all deleted yet.
--
-- The job's sequence number separates its chunks from those of an earlier job with the same id.
local function parse_output_header(id, text)
  local sequence, count, last, bytes = string.match(text or '', '^(%d+) (%d+) (%d+) (%d+)$')
  if not sequence or #count > 9 then return nil end
  return { id = id, sequence = sequence, count = tonumber(count), last = tonumber(last), bytes = tonumber(bytes) }
end

local function chunk_field(header, number)
  return 'c' .. number .. ' ' .. header.sequence .. ' ' .. header.id
end

-- Returns the sequence number of a `run` record, without leading zeros.
local function output_sequence(run_text)
  return string.match(run_text or '', '^[^|]*|%d+|%d+|0*(%d+)|')
end
