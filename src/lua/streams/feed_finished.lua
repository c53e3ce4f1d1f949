--@include streams/feed_moves
-- Tells the feed how jobs end, of each once.
local is_told = {}

local function tell_end(id, state, attempts, code)
  if not fed.is_on or is_told[id] then return end
  is_told[id] = true
  fed.tell_placed()
  fed.tell(id, state, attempts, code)
end

-- Those that have completed; or others that somebody takes away, which cancels what has not ended.
local function tell_all(ids, state)
  for index, text in ipairs(fed.is_on and read('HMGET', run, ids) or {}) do
    local before, attempts = string.match(text or '', '^(%u)[^|]*|(%d+)')
    if state == 'C' or not string.find(before or '', '[CKD]') then tell_end(ids[index], state, attempts or 0, '') end
  end
end
