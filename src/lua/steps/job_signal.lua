-- Stores signals, and wakes the jobs that wait for them.
--
--! keys: meta definitions runs ready scheduled retrying waiting_index deadlines steps step_index feed
--! args:
--!   unconsumed_max  the most unconsumed signals per job
--! args per signal:
--!   id          the job
--!   signal_key  deduplicates the signal. A duplicate is reported as stored
--!   name        the signal's name, as JSON
--!   value       its value, with its `Encoding`
--! returns: a `SignalCode` per signal
--@include lib/now streams/feed_moves jobs/waiting/add_waiting steps/step_store lib/permissions

for _, set in ipairs({ Key.ready, Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines, Key.step_index }) do
  AssertType.sorted_set(set)
end
check_permissions(Key.definitions, MOVE_COMMANDS)

-- A first claim reads only the definition, so the definition must say that there are signals to load.
local function mark_resumed(id, definition)
  local first_lines, options, options_end = Definition.split_at_options(definition)
  if not first_lines then return end
  -- Options of two characters are the empty object.
  local other_options = #options > 2 and ',' .. string.sub(options, 2) or '}'
  redis.call(
    'HSET', Key.definitions, id,
    first_lines .. '{"resumed":true' .. other_options .. string.sub(definition, options_end)
  )
end

local is_in_batch = {}
local function send_signal(id, signal_key, name, value)
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  if not definition then return SignalCode.NOT_FOUND end
  local header, job = parse_header(definition), run_record and parse_run(run_record)
  if not header or (run_record and not job) then return SignalCode.CORRUPT end
  if job and RunRecord.is_finished(run_record) then return SignalCode.JOB_FINISHED end

  local checkpoints, digest = get_step_store().open(id), redis.sha1hex(signal_key)
  if checkpoints.is_corrupt then return SignalCode.CORRUPT end
  local signal_key_field = StepField.SEEN_KEY .. digest .. ' ' .. id
  if is_in_batch[signal_key_field] or redis.call('HEXISTS', Key.steps, signal_key_field) == 1 then
    return SignalCode.STORED
  end
  -- The list has one more comma than signals.
  local _, commas = string.gsub(checkpoints.unconsumed, ',', ',')
  if commas > tonumber(unconsumed_max) then return SignalCode.TOO_MANY end
  -- This is the first signal of a job that was never claimed.
  if checkpoints.is_new and checkpoints.signal_count == 0 and (not job or job.token == '') then
    mark_resumed(id, definition)
  end
  is_in_batch[signal_key_field] = true
  step_store.signal(checkpoints, name .. '\n' .. value, digest)

  -- `awaited_names` has a line per signal name that the job waited for when it was suspended.
  local is_awaited = job and string.find(checkpoints.awaited_names .. '\n', '\n' .. name .. '\n', 1, true)
  if not is_awaited then return SignalCode.STORED end
  local was_suspended = redis.call('ZREM', Key.scheduled, delayed_member(id, header)) == 1
  if not was_suspended then return SignalCode.STORED end
  make_due(id, header, job)
  return SignalCode.WOKE_JOB
end

local codes = {}
for arg_index = args_read + 1, #ARGV, 4 do
  codes[#codes + 1] = send_signal(unpack(ARGV, arg_index, arg_index + 3))
end
get_step_store().save()
feed_writer.write()
return table.concat(codes)
