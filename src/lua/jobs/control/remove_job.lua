-- Removes one job with all of its data, for job_remove and queue_purge.
--@include jobs/waiting/remove_waiting jobs/ack/finish

local function is_running(run_record)
  return run_record and RunRecord.is_running(run_record) ~= nil
end

local function waiting_state(id, header)
  local member = delayed_member(id, header)
  local due_at = redis.call('ZSCORE', Key.scheduled, member)
  if due_at then return due_at == Time.NEVER and StateCode.BLOCKED or StateCode.SCHEDULED end
  return redis.call('ZSCORE', Key.retrying, member) and StateCode.RETRYING or StateCode.QUEUED
end

-- Returns whether a hook or caller trigger of a job has not been confirmed. Such a trigger needs the job's record.
local function has_pending_trigger(id)
--@if dependencies
  for _, trigger in ipairs({ ChildMember.HOOK, ChildMember.CALLER }) do
    local prefix = ChildStatus.UNNOTIFIED .. trigger
    if #child_members(id, prefix .. '/', prefix .. SortsAfter.SLASH, 1) > 0 then return true end
  end
--@end
  return false
end

-- Removes a job that is not running, whatever its state. For a corrupt job, everything stored under its id is deleted.
-- A later claim drops any entry that still refers to it.
local function remove_job(id, definition, run_record)
  local header = definition and parse_header(definition)
  if not header then
    -- Without a definition, only the sets whose members are plain ids can be cleaned.
    for _, set in ipairs({ Key.waiting_index, Key.deadlines, Key.leases }) do
      redis.call('ZREM', set, id)
    end
  elseif not (run_record and RunRecord.is_finished(run_record)) then
    remove_waiting(id, header, run_record and parse_run(run_record))
  end
  remove_finished({ id })
end
