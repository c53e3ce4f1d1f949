-- A job's checkpoints and signals are fields of the `steps` hash. Each field name is a prefix, a space and the job id:
-- - `h`: the header, `<last checkpoint> <signals ever sent> ,<unconsumed signal>,…,` followed by one line per awaited
--   signal name. A leading `-` means that the job was deleted.
-- - `r<number>`: a checkpoint. `s<number>`: an unconsumed signal. Each is a 13-digit time and data that only clients
--   read.
-- - `k<digest>`: marks a signal key as seen.
-- - `n<number>`: the key digest of that signal, so that its `k` field can be found and deleted.
local function parse_checkpoint_header(id, text)
  local deleted_mark, last_checkpoint, signal_count, unconsumed, awaits =
    string.match(text or '', '^(%-?)(%d+) (%d+) (,[%d,]*)(.*)$')
  if not deleted_mark or #last_checkpoint > 6 or #signal_count > 6 then
    return {
      id = id,
      last = 0,
      signalled = 0,
      unconsumed = ',',
      awaits = '',
      is_new = not text,
      is_corrupt = text and true,
    }
  end
  return {
    id = id,
    last = tonumber(last_checkpoint),
    signalled = tonumber(signal_count),
    unconsumed = unconsumed,
    awaits = awaits,
    is_deleted = deleted_mark == '-',
  }
end
