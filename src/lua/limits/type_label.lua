-- The `parked` set holds ready jobs that a claim had to skip, grouped by concurrency key. If the worker had no handler
-- for a job, the job is grouped by a type label instead: the byte 1, followed by the job type. Concurrency keys contain
-- no control characters, so a label never equals a key.
--
-- A member of `parked` starts with a 40-character digest of its key or label. The job id starts at character 78.

-- The `limits` field of a queue that has parked jobs but no limits.
local BLANK_LIMITS = '    '

local function type_label(job_type)
  return '\1' .. job_type
end

local function is_label(key)
  return key and string.byte(key) == 1
end

-- Returns the job type, which is the second line of the stored job (`def`).
local function parse_job_type(def)
  return string.match(def, '^[^\n]*\n([^\n]*)\n')
end

-- Reads the job's own concurrency key from its definition, or returns nil. All user text in the options before
-- `metadata` is escaped, so a plain search is safe.
local function parse_concurrency_key(def)
  local options = string.match(def, '^[^\n]*\n[^\n]*\n([^\n]*)\n') or ''
  options = string.sub(options, 1, (string.find(options, '"metadata":', 1, true) or 0) - 1)
  local _, prefix_end = string.find(options, '"concurrencyKey":"', 1, true)
  local key, position = '', (prefix_end or 0) + 1
  while prefix_end do
    local stop = string.find(options, '["\\]', position)
    if not stop then return nil end
    key = key .. string.sub(options, position, stop - 1)
    -- Byte 34 is the closing quote. Otherwise this is a backslash, and the next character belongs to the key.
    if string.byte(options, stop) == 34 then return key end
    key, position = key .. string.sub(options, stop + 1, stop + 1), stop + 2
  end
end

-- Returns the key or label that a member of `parked` is parked under.
local function parked_under(member)
--@if topic
  -- In a topic, a job is parked only for lack of a handler. The `concurrency` hash still holds the job's own key, so
  -- the label is built from the job's type.
  local def = member and redis.call('HGET', defs, string.sub(member, 78))
  local group = def and type_label(parse_job_type(def) or '')
--@else
  local group = member and redis.call('HGET', concurrency, string.sub(member, 78))
--@end
  return group or ''
end

-- Returns whether any parked job waits for its concurrency key rather than for a worker. Checks one job from each of
-- the first `max_groups` groups.
local function is_any_parked_by_key(max_groups)
  local range_start = '-'
  for _ = 1, redis.call('EXISTS', parked) == 1 and max_groups or 0 do
    local member = redis.call('ZRANGEBYLEX', parked, range_start, '+', 'LIMIT', 0, 1)[1]
    if not member then return false end
    if not is_label(parked_under(member)) then return true end
    range_start = '(' .. string.sub(member, 1, 40) .. ':'
  end
  return false
end
