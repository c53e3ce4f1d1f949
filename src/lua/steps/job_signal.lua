--! keys: meta defs run ready scheduled retrying aside deadlines steps stepped feed
--! args: untaken_max ...4
--! returns: one letter a signal: d it woke its job, s stored or known by its key, f too many are not taken, t the job has ended, n not found, x damaged
-- Keeps signals for jobs, and wakes those that sleep until one comes: for each id, key, name as JSON, value behind the letter of its kind.
--@include lib/now
--@include streams/feed_moves
--@include jobs/waiting/make_due
--@include steps/checkpoint_store
--@include lib/permissions
for _, set in ipairs({ ready, scheduled, retrying, aside, deadlines, stepped }) do redis.call('ZCARD', set) end
permit(defs, MOVES)

-- A first claim reads nothing but the definition, so that has to say that there is something to read.
local function mark_resumed(id, def)
  local front, options, payload_at = string.match(def, '^([^\n]*\n[^\n]*\n)([^\n]*)()')
  if not front then return end
  local rest = #options > 2 and ',' .. string.sub(options, 2) or '}'
  redis.call('HSET', defs, id, front .. '{"resumed":true' .. rest .. string.sub(def, payload_at))
end

local accepted = {}
local function send(id, signal_key, name, value)
  local def, text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  if not def then return 'n' end
  local head, job = header_of(def), text and run_of(text)
  if not head or (text and not job) then return 'x' end
  if job and string.find(job.state, '[CKD]') then return 't' end
  local shelf, digest = shelves().open(id), redis.sha1hex(signal_key)
  if shelf.is_damaged then return 'x' end
  local field = 'k' .. digest .. ' ' .. id
  if accepted[field] or redis.call('HEXISTS', steps, field) == 1 then return 's' end
  local _, commas = string.gsub(shelf.untaken, ',', ',')
  if commas > tonumber(untaken_max) then return 'f' end
  if shelf.is_new and shelf.signalled == 0 and (not job or job.token == '') then mark_resumed(id, def) end
  accepted[field] = true
  Shelves.signal(shelf, name .. '\n' .. value, digest)
  local is_awaited = job and string.find(shelf.awaits .. '\n', '\n' .. name .. '\n', 1, true)
  if not is_awaited or redis.call('ZREM', scheduled, delayed_member(id, head)) == 0 then return 's' end
  make_due(id, head, job)
  return 'd'
end

local letters = {}
for at = args_read + 1, #ARGV, 4 do letters[#letters + 1] = send(unpack(ARGV, at, at + 3)) end
shelves().save()
fed.write()
return table.concat(letters)
