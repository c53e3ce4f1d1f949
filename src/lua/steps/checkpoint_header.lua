-- A job's checkpoints and signals are fields of the `steps` hash. Each field name is a prefix, a space and the job id:
-- - `h`: the header, `<last checkpoint> <signals ever sent> ,<unconsumed signal>,…,` followed by one line per awaited
--   signal name. A leading `-` means that the job was deleted.
-- - `r<number>`: a checkpoint. `s<number>`: an unconsumed signal. Each is a 13-digit time and data that only clients
--   read.
-- - `k<digest>`: marks a signal key as seen.
-- - `n<number>`: the key digest of that signal, so that its `k` field can be found and deleted.
local function parse_checkpoint_header(id, text)
  local gone, last, signalled, unconsumed, awaits = string.match(text or '', '^(%-?)(%d+) (%d+) (,[%d,]*)(.*)$')
  if not gone or #last > 6 or #signalled > 6 then
    return { id = id, last = 0, signalled = 0, unconsumed = ',', awaits = '', is_new = not text, is_corrupt = text and true }
  end
  return { id = id, last = tonumber(last), signalled = tonumber(signalled), unconsumed = unconsumed, awaits = awaits, is_gone = gone == '-' }
end
