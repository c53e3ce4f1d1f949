-- Makes scheduled and retrying jobs due now.
--
--! keys: meta definitions runs ready scheduled retrying waiting_index deadlines steps step_index feed
--! args per job:
--!   id
--! returns: a `PromoteCode` per job
--! flags: allow-oom
--@include lib/now streams/feed_moves jobs/waiting/add_waiting steps/step_store lib/permissions

-- Returns the job's `PromoteCode`.
local function promote_job(id)
  local definition, run_record = redis.call('HGET', Key.definitions, id), redis.call('HGET', Key.runs, id)
  if not definition then return PromoteCode.NOT_FOUND end
  local header, stored_run = parse_header(definition), run_record and parse_run(run_record)
  if not header or (run_record and not stored_run) then return PromoteCode.CORRUPT end

  local member = delayed_member(id, header)
  local scheduled_at = redis.call('ZSCORE', Key.scheduled, member)
  -- A job with this score waits for another job to finish, not for a time.
  if scheduled_at == Time.NEVER then return PromoteCode.INVALID_STATE end
  local removed_count = redis.call('ZREM', Key.scheduled, member) + redis.call('ZREM', Key.retrying, member)
  if removed_count == 0 then return PromoteCode.INVALID_STATE end

  local run = stored_run or first_run(header)
  -- A job that is suspended in a sleep or wait step gets a signal with an empty name, which ends that step.
  local is_suspended = scheduled_at and run.state == RunState.WAITING
  if is_suspended then
    local store = get_step_store()
    store.signal(store.open(id), '""\n' .. Encoding.UNDEFINED) -- a signal is `<name as JSON>\n<value>`
  end
  make_due(id, header, run)
  return PromoteCode.PROMOTED
end

-- Redis does not roll back a script that fails, so check the keys before the first write.
for _, set in ipairs({ Key.ready, Key.scheduled, Key.retrying, Key.waiting_index, Key.deadlines, Key.step_index }) do
  AssertType.sorted_set(set)
end
AssertType.hash(Key.steps)
check_permissions(Key.definitions, MOVE_COMMANDS)

local codes = {}
for index, id in ipairs(ARGV) do
  codes[index] = promote_job(id)
end
-- `step_store` is nil unless `get_step_store` was called above.
if step_store then step_store.save() end
feed_writer.write() -- the state changes that `make_due` has buffered for the job event feed
return table.concat(codes)
