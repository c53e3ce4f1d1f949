-- Makes scheduled and retrying jobs due now.
--
--! keys: meta definitions runs ready scheduled retrying waiting_index deadlines steps step_index feed
--! args per job:
--!   id
--! returns: a `PromoteCode` per job
--! flags: allow-oom
--@include lib/now streams/feed_moves jobs/waiting/add_waiting steps/step_store lib/permissions

for _, set in ipairs({ Key.ready, Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines, Key.step_index }) do
  AssertType.sorted_set(set)
end
AssertType.hash(Key.steps)
check_permissions(Key.definitions, MOVE_COMMANDS)

local codes = {}
for index, id in ipairs(ARGV) do
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  if not definition then
    codes[index] = PromoteCode.NOT_FOUND
  elseif not parse_header(definition) or (run_record and not parse_run(run_record)) then
    codes[index] = PromoteCode.CORRUPT
  else
    local header = parse_header(definition)
    local member = delayed_member(id, header)
    local scheduled_at, removed_count = redis.call('ZSCORE', Key.scheduled, member), 0
    -- A job with the score `Time.NEVER` waits for its parents or its deduplication key, and cannot be promoted.
    if scheduled_at ~= Time.NEVER then
      removed_count = redis.call('ZREM', Key.scheduled, member) + redis.call('ZREM', Key.retrying, member)
    end
    if removed_count == 0 then
      codes[index] = PromoteCode.INVALID_STATE
    else
      local job = run_record and parse_run(run_record) or first_run(header)
      -- A suspended job gets a signal with an empty name, which ends its first wait.
      if scheduled_at and job.state == RunState.WAITING then
        get_step_store().signal(step_store.open(id), '""\n' .. Encoding.UNDEFINED)
      end
      make_due(id, header, job)
      codes[index] = PromoteCode.PROMOTED
    end
  end
end
-- `step_store` is nil unless `get_step_store` was called above.
if step_store then step_store.save() end
feed_writer.write()
return table.concat(codes)
