--@include lib/batch
--@include jobs/lease/lease_token
--@include steps/checkpoint_store
--@include steps/checkpoint_arguments
-- Stores updates from running jobs: progress, log lines and step checkpoints.
--
-- The arguments of one update are: id, token, progress (prefixed with its kind letter, or empty), how many log lines to
-- retain, the number of lines, and the lines. Each line is `<lease epoch> <number> <JSON>`. With checkpoints, the
-- number is `<lines>+<checkpoints>`, and the checkpoints follow the lines.
--
-- A value in `logs` starts with `<lease epoch> <number> <count>`, which identifies the last line and counts all lines.
-- The lines follow.

-- Validates the updates at `args_read`. Returns how many arguments they take, and whether any has checkpoints.
local function count_update_arguments(count)
  local at, has_checkpoints = args_read, false
  for _ = 1, count do
    local lines, records = string.match(ARGV[at + 5] or '', '^(%d+)%+?(%d*)$')
    if not lines or not tonumber(ARGV[at + 4]) then error({ err = 'HOLDFAST_ARGUMENTS invalid job update' }) end
    at = at + 5 + lines
    if records ~= '' then
      check_checkpoints(at + 1, records)
      at, has_checkpoints = at + records * 3, true
    end
  end
  return at - args_read, has_checkpoints
end

-- Returns the lines that are not stored yet. A resent line is recognised by its epoch and number.
local function fresh_lines(from, count, epoch, last)
  local fresh, tail = {}, nil
  for index = from, from + count - 1 do
    local line_epoch, number = string.match(ARGV[index], '^(%d+) (%d+) ')
    if line_epoch and not (line_epoch == epoch and tonumber(number) <= last) then
      fresh[#fresh + 1] = ARGV[index]
      tail = line_epoch .. ' ' .. number
    end
  end
  return fresh, tail
end

-- Returns the log with the lines at `from` appended, trimmed to the newest `kept`. Returns nil if no line is new.
local function with_lines(stored, from, count, kept)
  local epoch, last, stored_count, body = '', 0, 0, ''
  if stored then
    local first, number, lines, stop = string.match(stored, '^(%d+) (%d+) (%d+)\n()')
    if first then epoch, last, stored_count, body = first, tonumber(number), tonumber(lines), string.sub(stored, stop) end
  end
  local fresh, tail = fresh_lines(from, count, epoch, last)
  if not tail then return nil end
  local surplus, start = stored_count + #fresh - kept, 1
  if surplus >= stored_count then
    body = ''
    for _ = 1, surplus - stored_count do table.remove(fresh, 1) end
    stored_count = 0
  else
    for _ = 1, surplus do start = string.find(body, '\n', start, true) + 1 end
    stored_count = stored_count - math.max(0, surplus)
  end
  fresh[#fresh + 1] = ''
  return tail .. ' ' .. (stored_count + #fresh - 1) .. '\n' .. string.sub(body, start) .. table.concat(fresh, '\n')
end

-- Applies each update whose token holds the lease. Returns a letter per update: a applied, l lease lost, g gone.
local function apply_updates(count)
  local letters, progressed = {}, {}
  for index = 1, count do
    local id, token, value, kept, counts = unpack(ARGV, args_read + 1, args_read + 5)
    local first, lines, records = args_read + 6, string.match(counts, '^(%d+)%+?(%d*)$')
    args_read = first + lines + (tonumber(records) or 0) * 3 - 1
    local text = redis.call('HGET', run, id)
    if text and holds_lease(text, token) then
      letters[index] = 'a'
      if records ~= '' then checkpoint_store().record(id, ARGV, first + lines, records) end
      if value ~= '' then add(progressed, id, value) end
      local log = lines ~= '0' and with_lines(redis.call('HGET', logs, id), first, tonumber(lines), tonumber(kept))
      if log then redis.call('HSET', logs, id, log) end
    else
      letters[index] = (text or redis.call('HEXISTS', defs, id) == 1) and 'l' or 'g'
    end
  end
  if Checkpoints then Checkpoints.save() end
  write('HSET', progress, progressed)
  return table.concat(letters)
end
