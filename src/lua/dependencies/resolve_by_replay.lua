-- A replay that ends well makes good what it replays, and what that one replayed. `terms` says so for as long as the job is kept: an earlier release
-- reads there what it knows, and no more.
local REPLAYS_MAX = 100

-- The replay that did, or nothing; and the terms as they are.
local function made_good_by(id)
  local text = redis.call('HGET', terms, id)
  return string.match(text or '', '^{"madeGoodBy":"([^"]*)"'), text
end

local function make_good(id, by)
  for _ = 1, REPLAYS_MAX do
    local def = string.find(redis.call('HGET', run, id) or '', '^[KD]') and redis.call('HGET', defs, id)
    if not def then return end
    local before, text = made_good_by(id)
    if before then return end
    redis.call('HSET', terms, id, '{"madeGoodBy":"' .. by .. '"' .. (text and ',' .. string.sub(text, 2) or '}'))
    local parent = parent_of(redis.call('HGET', parents, id))
    if has_mark(parent, 'n') then
      spread(id, parent)
      mark(parent, 'g')
      has_to_tell(id, parent)
    end
    local options = string.match(def, '^[^\n]*\n[^\n]*\n([^\n]*)\n') or ''
    id = string.match(options, '"replayOf":"[^"/]*/([^"]*)"}$') or string.match(options, '"replayOf":"[^"/]*/([^"]*)","keyHash":%d+}$')
    if not id then return end
  end
end
