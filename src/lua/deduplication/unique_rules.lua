--@include lib/batch
--@include deduplication/key_holders
-- Applies `unique` and `throttle` to the jobs of one enqueue. backends/protocol/deduplication-messages.ts has the rules.
-- The keys are read once and written once. In between, `holders` has their state by field, so later jobs of the call
-- see the earlier ones.
local Keys = { holders = {}, changed = {}, stale = {}, fields = {}, periods = {}, has_throttle = false }

-- Reads the keys that `specs` name. Writes nothing.
function Keys.load(specs, count)
  local fields, kinds = {}, {}
  for index = 1, count do
    local rule = specs[index] and specs[index].rule
    if rule and not kinds[rule.field] then fields[#fields + 1], kinds[rule.field] = rule.field, rule.kind end
  end
  redis.call('HLEN', run)
  redis.call('ZCARD', throttles)
  local owners, owned = {}, {}
  for index, text in ipairs(read('HMGET', dedupe, fields)) do
    local field = fields[index]
    if text and kinds[field] == 't' then
      local id = throttled_by(text)
      Keys.holders[field], Keys.has_throttle = id and { owner = id, follow_up = '' }, true
    elseif text then
      local holders = parse_holders(text)
      Keys.holders[field] = holders
      -- `Debounce.repair` checks the keys that have a follow-up.
      if holders and holders.follow_up == '' then owners[#owners + 1], owned[#owned + 1] = holders.owner, field end
    end
  end
  for index, text in ipairs(read('HMGET', run, owners)) do
    if not is_unfinished(owners[index], text) then
      add(Keys.stale, owners[index], owned[index])
      Keys.holders[owned[index]] = nil
    end
  end
end

-- Returns the newest job that holds the rule's key, or nil if the key is free.
function Keys.newest(rule)
  local holders = Keys.holders[rule.field]
  return holders and (holders.follow_up ~= '' and holders.follow_up or holders.owner)
end

-- Makes a new job the owner of a free key, or the follow-up of a key that has an owner.
function Keys.take(id, rule)
  local field = rule.field
  local holders = Keys.holders[field]
  if holders then holders.follow_up = id
  else Keys.holders[field] = { owner = id, kind = rule.kind, follow_up = '', senders = '' } end
  if rule.kind == 't' then
    local ends_at = string.format('%.0f', now + rule.ms)
    add(Keys.fields, field, ends_at .. ' ' .. id)
    add(Keys.periods, ends_at, field)
  else
    add(Keys.fields, id, field)
    Keys.changed[field] = true
  end
end

function Keys.save()
  for field in pairs(Keys.changed) do add(Keys.fields, field, format_holders(Keys.holders[field])) end
  write('HDEL', dedupe, Keys.stale)
  write('HSET', dedupe, Keys.fields)
  write('ZADD', throttles, Keys.periods)
end
