--! keys: meta defs run fifo ready scheduled retrying aside deadlines history steps concurrency parked waits feed
--! args: id payload priority run_at delay_ms metadata
--! returns: e edited, m edited and moved, or t started, each followed by the state as in state_letters.lua; n not
--!   found; x corrupt
-- Changes a job that has not started. An empty argument leaves its field unchanged. A job stays in its place unless its
-- priority or run time changes.
--@include lib/now
--@include lib/permissions
--@include streams/feed_moves
--@include jobs/read/state_letters
--@include jobs/waiting/first_run
--@include limits/type_label
--@include deduplication/move_unstarted
--@include deduplication/replace_metadata
if not string.find(priority .. ' ' .. run_at .. ' ' .. delay_ms, '^%-?%d* %-?%d* %d*$') then
  return redis.error_reply('HOLDFAST_ARGUMENTS job_edit')
end
-- Redis does not roll back a script that fails, so trigger any WRONGTYPE or ACL error before the first write.
for _, set in ipairs({ ready, scheduled, retrying, aside, deadlines, parked }) do
  redis.call('ZCARD', set)
end
redis.call('LLEN', fifo)
redis.call('HLEN', concurrency)
if not string.find(redis.call('HGET', meta, 'removed') or '0', '^%d%d?%d?%d?%d?%d?%d?%d?%d?%d?$') then
  return redis.error_reply('HOLDFAST_DAMAGED a counter of the queue is not a number')
end
check_permissions(meta, MOVE_COMMANDS)

local def, run_text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
if not def then return 'n' end
local header, stored_run = parse_header(def), run_text and parse_run(run_text)
-- A definition has a header line, a type line and an options line, followed by the payload.
local type_line, options, payload_start = string.match(def, '^[^\n]*\n([^\n]*\n)([^\n]*)\n()')
if options and metadata ~= '' then options = replace_metadata(options, metadata) end
if not header or not options or (run_text and not stored_run) then return 'x' end

-- A job that was claimed and released before its handler ran has a token, but no attempt and no checkpoint.
local function has_started(job)
  if job.state ~= QUEUED then return true end
  if job.token == '' then return false end
  -- A job that was suspended has a checkpoint or an awaited signal. See steps/checkpoint_header.lua.
  local checkpoints = redis.call('HGET', steps, 'h ' .. id) or ''
  local has_checkpoint, awaits_signal = string.find(checkpoints, '^[1-9]'), string.find(checkpoints, '\n')
  return redis.call('HEXISTS', history, id) == 1 or has_checkpoint or awaits_signal
end
local job = stored_run or first_run(header)
if has_started(job) then return 't' .. state_letters({ id })[1] end

local is_timed = run_at .. delay_ms ~= ''
local is_moved = is_timed or (priority ~= '' and priority ~= header.priority)
if is_moved then
  local previous_state = waiting_state(id, header)
  -- A child's entry in `waits` has the priority and the timing (`<delay> <run_at or ->`) that apply at its release.
  -- See dependencies/child_record.lua.
  local waits_entry = redis.call('HGET', waits, id) or ''
  local wait_prefix, timing, inline_parents = string.match(waits_entry, '^(%S+ %S+ %S+ )%S+ (%S+ %S+)(.*)$')
  unplace(id, header, stored_run)
--@if not topic
  -- The job is no longer parked for its type, so it gets its own concurrency key back.
  if is_label(redis.call('HGET', concurrency, id)) then
    local concurrency_key = parse_concurrency_key(def)
    if concurrency_key then
      redis.call('HSET', concurrency, id, concurrency_key)
    else
      redis.call('HDEL', concurrency, id)
    end
  end
--@end
  if priority ~= '' then header.priority = priority end
  if wait_prefix then
    if run_at ~= '' then
      timing = '0 ' .. run_at
    elseif delay_ms ~= '' then
      timing = delay_ms .. ' -'
    end
    redis.call('HSET', waits, id, wait_prefix .. header.priority .. ' ' .. timing .. inline_parents)
  elseif is_timed then
    job.run_at = run_at ~= '' and run_at or string.format('%.0f', now + delay_ms)
  end
  header.run_at = job.run_at
  local state = previous_state
  if is_timed and previous_state ~= BLOCKED then state = tonumber(job.run_at) > now and SCHEDULED or QUEUED end
  place_in_state(id, header, state, previous_state)
end
job.updated = now_text
redis.call('HSET', run, id, format_run(job))
local new_payload = payload ~= '' and payload or string.sub(def, payload_start)
redis.call('HSET', defs, id, format_header(header) .. type_line .. options .. '\n' .. new_payload)
feed_writer.write()
return (is_moved and 'm' or 'e') .. state_letters({ id })[1]
