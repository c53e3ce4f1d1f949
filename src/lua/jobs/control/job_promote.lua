--! keys: meta defs run ready scheduled retrying aside deadlines steps stepped feed
--! args: ...
--! flags: allow-oom
--! returns: one letter per id: p promoted, i invalid state, n not found, x corrupt
-- Makes scheduled and retrying jobs due now. A suspended job gets a nameless signal, which ends its first wait.
--@include lib/now
--@include streams/feed_moves
--@include jobs/waiting/make_due
--@include jobs/waiting/first_run
--@include steps/checkpoint_store
--@include lib/permissions
--@include lib/never
for _, set in ipairs({ ready, scheduled, retrying, aside, deadlines, stepped }) do
  redis.call('ZCARD', set)
end
redis.call('HLEN', steps)
check_permissions(defs, MOVE_COMMANDS)
local letters = {}
for index, id in ipairs(ARGV) do
  local def, run_text = redis.call('HGET', defs, id), redis.call('HGET', run, id)
  if not def then
    letters[index] = 'n'
  elseif not parse_header(def) or (run_text and not parse_run(run_text)) then
    letters[index] = 'x'
  else
    local header = parse_header(def)
    local member = delayed_member(id, header)
    local scheduled_at, removed_count = redis.call('ZSCORE', scheduled, member), 0
    -- A job with the score NEVER waits for its parents or its deduplication key, and cannot be promoted.
    if scheduled_at ~= NEVER then
      removed_count = redis.call('ZREM', scheduled, member) + redis.call('ZREM', retrying, member)
    end
    if removed_count == 0 then
      letters[index] = 'i'
    else
      local job = run_text and parse_run(run_text) or first_run(header)
      -- A job in `scheduled` with the state W is suspended. The signal has the name "" and the value undefined (u).
      if scheduled_at and job.state == 'W' then checkpoint_store().signal(Checkpoints.open(id), '""\nu') end
      make_due(id, header, job)
      letters[index] = 'p'
    end
  end
end
if Checkpoints then Checkpoints.save() end
feed_writer.write()
return table.concat(letters)
