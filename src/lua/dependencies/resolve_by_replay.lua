-- A replay that completes resolves the failed job that it replays, and any job which that one replayed. Children that
-- wait for a resolved job are then released. The resolution is stored as `madeGoodBy` in `terms` for as long as the job
-- is retained. Earlier releases ignore that field.
local REPLAYS_MAX = 100

-- Returns the id of the replay that resolved the job (or nil), and the stored terms.
local function resolved_by(id)
  local text = redis.call('HGET', terms, id)
  return string.match(text or '', '^{"madeGoodBy":"([^"]*)"'), text
end

-- Returns the job in this queue that a definition replays, or nil. The options are not decoded with cjson, because it
-- rejects some metadata that JSON.stringify writes, such as a lone surrogate.
local function replayed_job(definition)
  -- The third line of a definition holds the job's options as a JSON object. This captures the text inside its braces.
  local options = string.match(definition, '^[^\n]*\n[^\n]*\n{([^\n]*)}\n') or ''
  -- Metadata can have its own `replayOf` field, so remove escapes, then braces in strings, then nested objects.
  options = string.gsub(options, '\\.', '')
  options = string.gsub(options, '"[^"]*"', function(text)
    return (string.gsub(text, '[{}]', ''))
  end)
  options = string.gsub(options, '%b{}', '')
  local source_queue, source_id = string.match(options, '"replayOf":"([^"/]*)/([^"]*)"')
  return source_queue == queue and source_id or nil
end

local function resolve_by_replay(id, replay_id)
  for _ = 1, REPLAYS_MAX do
    -- Only a cancelled (K) or dead-lettered (D) job can be resolved.
    local definition = string.find(redis.call('HGET', run, id) or '', '^[KD]') and redis.call('HGET', defs, id)
    if not definition then return end
    local earlier_replay_id, text = resolved_by(id)
    if earlier_replay_id then return end
    redis.call('HSET', terms, id, '{"madeGoodBy":"' .. replay_id .. '"' .. (text and ',' .. string.sub(text, 2) or '}'))
    local parent = parse_parent(redis.call('HGET', parents, id))
    -- The mark n means that the job has children, and g that a replay resolved it (see parent_record.lua).
    if has_mark(parent, 'n') then
      index_children(id, parent)
      mark(parent, 'g')
      mark_for_notification(id, parent)
    end
    id = replayed_job(definition)
    if not id then return end
  end
end
