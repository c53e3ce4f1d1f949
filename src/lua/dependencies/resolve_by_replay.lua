-- A replay that completes resolves the job that it replays, and any job which that one replayed. The resolution is
-- stored as `madeGoodBy` in `terms` for as long as the job is retained. Earlier releases ignore that field.
local REPLAYS_MAX = 100

-- Returns the id of the replay that resolved the job (or nil), and the stored terms.
local function resolved_by(id)
  local text = redis.call('HGET', terms, id)
  -- `madeGoodBy` is the stored name for the replay that resolved the job.
  return string.match(text or '', '^{"madeGoodBy":"([^"]*)"'), text
end

local function resolve_by_replay(id, by)
  for _ = 1, REPLAYS_MAX do
    -- Only a cancelled (K) or dead-lettered (D) job can be resolved.
    local def = string.find(redis.call('HGET', run, id) or '', '^[KD]') and redis.call('HGET', defs, id)
    if not def then return end
    local before, text = resolved_by(id)
    if before then return end
    redis.call('HSET', terms, id, '{"madeGoodBy":"' .. by .. '"' .. (text and ',' .. string.sub(text, 2) or '}'))
    local parent = parse_parent(redis.call('HGET', parents, id))
    if has_mark(parent, 'n') then
      index_children(id, parent)
      mark(parent, 'g')
      mark_for_notification(id, parent)
    end
    -- The third line of a definition holds the job's options as JSON.
    local options = string.match(def, '^[^\n]*\n[^\n]*\n([^\n]*)\n') or ''
    id = string.match(options, '"replayOf":"[^"/]*/([^"]*)"}$') or string.match(options, '"replayOf":"[^"/]*/([^"]*)","keyHash":%d+}$')
    if not id then return end
  end
end
