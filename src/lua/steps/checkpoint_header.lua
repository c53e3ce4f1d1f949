-- Parses a job's `StepHeader`, which says which checkpoints and signals the job has in `Key.steps`. Both are numbered
-- from 1. A missing header yields an empty one with `is_new`, and a malformed header an empty one with `is_corrupt`.
local function parse_checkpoint_header(id, text)
  local deleted_mark, last_checkpoint, signal_count, unconsumed, awaited_names = StepHeader.fields(text or '')
  if not deleted_mark or #last_checkpoint > 6 or #signal_count > 6 then
    return {
      id = id,
      last = 0,
      signal_count = 0,
      unconsumed = ',',
      awaited_names = '',
      is_new = not text,
      is_corrupt = text and true,
    }
  end
  return {
    id = id,
    last = tonumber(last_checkpoint), -- the number of the last checkpoint
    signal_count = tonumber(signal_count), -- all signals ever sent
    unconsumed = unconsumed, -- signal numbers between commas, such as `,1,3,`
    awaited_names = awaited_names, -- a line per awaited signal name, then one per replay (signal_forward.lua)
    is_deleted = deleted_mark == StepHeader.DELETED_PREFIX,
  }
end
