-- A replay that completes resolves the failed job that it replays, and any job which that one replayed. Children that
-- wait for a resolved job are then released. The resolution is stored in the job's `RetrySettings`, in a field that
-- earlier releases ignore.
-- parent_record.lua must be included first.
local REPLAYS_MAX = 100

-- Returns the id of the replay that resolved the job (or nil), and the job's retry settings.
local function resolved_by(id)
  local settings = redis.call('HGET', Key.retry_settings, id)
  return RetrySettings.resolved_by(settings or ''), settings
end

-- Returns the job in this queue that a definition replays, or nil. The options are not decoded with cjson, because it
-- rejects some metadata that JSON.stringify writes, such as a lone surrogate.
local function replayed_job(definition)
  local options = Definition.options_without_braces(definition) or ''
  -- Metadata can have its own `replayOf` field, so remove escapes, then braces in strings, then nested objects.
  options = string.gsub(options, '\\.', '')
  options = string.gsub(options, '"[^"]*"', function(text)
    return (string.gsub(text, '[{}]', ''))
  end)
  options = string.gsub(options, '%b{}', '')
  local source_queue, source_id = string.match(options, '"replayOf":"([^"/]*)/([^"]*)"')
  return source_queue == queue and source_id or nil
end

-- Resolves the job `id`, then follows the chain of jobs that it replayed.
local function resolve_by_replay(id, replay_id)
  for _ = 1, REPLAYS_MAX do
    local definition = RunRecord.is_cancelled_or_dead(redis.call('HGET', Key.runs, id) or '')
      and redis.call('HGET', Key.definitions, id)
    if not definition then return end
    local earlier_replay_id, settings = resolved_by(id)
    if earlier_replay_id then return end
    -- Insert the replay as the first field of the JSON object.
    redis.call(
      'HSET', Key.retry_settings, id,
      RetrySettings.RESOLVED_BY_PREFIX .. replay_id .. '"' .. (settings and ',' .. string.sub(settings, 2) or '}')
    )
    local parent = parse_parent(redis.call('HGET', Key.parents, id))
    if has_flag(parent, ParentFlag.HAS_CHILDREN) then
      index_children(id, parent)
      set_flag(parent, ParentFlag.RESOLVED_BY_REPLAY)
      mark_for_notification(id, parent)
    end
    id = replayed_job(definition)
    if not id then return end
  end
end
