--! keys: meta defs run ready scheduled retrying aside deadlines steps stepped feed
--! args: unconsumed_max ...4
--! returns: one letter per signal: d woke the job, s stored or duplicate key, f too many unconsumed signals, t job
--!   finished, n not found, x corrupt
-- Stores signals, and wakes the jobs that wait for them. Each signal has four arguments: job id, key, name as JSON, and
-- value (prefixed with its kind letter).
--@include lib/now
--@include streams/feed_moves
--@include jobs/waiting/make_due
--@include steps/checkpoint_store
--@include lib/permissions
for _, set in ipairs({ ready, scheduled, retrying, aside, deadlines, stepped }) do
  redis.call('ZCARD', set)
end
check_permissions(defs, MOVE_COMMANDS)

-- A first claim reads only the definition, so the definition must say that there are signals to load.
local function mark_resumed(id, def)
  -- A definition has a header line, a type line and an options line, followed by the payload.
  local first_lines, options, options_end = string.match(def, '^([^\n]*\n[^\n]*\n)([^\n]*)()')
  if not first_lines then return end
  local other_options = #options > 2 and ',' .. string.sub(options, 2) or '}'
  redis.call('HSET', defs, id, first_lines .. '{"resumed":true' .. other_options .. string.sub(def, options_end))
end

local is_in_batch = {}
local function send_signal(id, signal_key, name, value)
  local def, run_text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  if not def then return 'n' end
  local header, job = parse_header(def), run_text and parse_run(run_text)
  if not header or (run_text and not job) then return 'x' end
  -- A completed (C), cancelled (K) or dead-lettered (D) job has finished and takes no more signals.
  if job and string.find(job.state, '[CKD]') then return 't' end
  local checkpoints, digest = checkpoint_store().open(id), redis.sha1hex(signal_key)
  if checkpoints.is_corrupt then return 'x' end
  local signal_key_field = 'k' .. digest .. ' ' .. id
  if is_in_batch[signal_key_field] or redis.call('HEXISTS', steps, signal_key_field) == 1 then return 's' end
  -- The list has one more comma than signals.
  local _, commas = string.gsub(checkpoints.unconsumed, ',', ',')
  if commas > tonumber(unconsumed_max) then return 'f' end
  if checkpoints.is_new and checkpoints.signalled == 0 and (not job or job.token == '') then mark_resumed(id, def) end
  is_in_batch[signal_key_field] = true
  Checkpoints.signal(checkpoints, name .. '\n' .. value, digest)
  local is_awaited = job and string.find(checkpoints.awaits .. '\n', '\n' .. name .. '\n', 1, true)
  if not is_awaited then return 's' end
  local was_suspended = redis.call('ZREM', scheduled, delayed_member(id, header)) == 1
  if not was_suspended then return 's' end
  make_due(id, header, job)
  return 'd'
end

local letters = {}
for arg_index = args_read + 1, #ARGV, 4 do
  letters[#letters + 1] = send_signal(unpack(ARGV, arg_index, arg_index + 3))
end
checkpoint_store().save()
feed_writer.write()
return table.concat(letters)
