-- The shelf of a job: its records and signals, as fields of `steps`. Each field ends in a space and the id; before that stands
-- `h`: `<last record> <signals ever sent> ,<untaken signal>,…,` and for each signal that wakes it a line with its name; a `-` in front: the job is gone.
-- `r<number>`, `s<number>`: a record, a signal that nobody has taken: the time in 13 digits, then what only clients read.
-- `k<digest>`: a signal had a key of this digest; `n<number>`: the digest of that one, by which it is found to be removed.
local function shelf_of(id, text)
  local gone, last, signalled, untaken, awaits = string.match(text or '', '^(%-?)(%d+) (%d+) (,[%d,]*)(.*)$')
  if not gone or #last > 6 or #signalled > 6 then
    return { id = id, last = 0, signalled = 0, untaken = ',', awaits = '', is_new = not text, is_damaged = text and true }
  end
  return { id = id, last = tonumber(last), signalled = tonumber(signalled), untaken = untaken, awaits = awaits, is_gone = gone == '-' }
end
