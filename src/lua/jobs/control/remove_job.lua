--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
local function is_running(run_text)
  -- A `run` record starts with its state: R is running, and X is running with a cancellation request.
  return run_text and string.find(run_text, '^[RX]') ~= nil
end

-- Returns whether a hook or caller trigger of a job has not been confirmed. Such a trigger needs the job's record.
local function has_pending_trigger(id)
--@if dependencies
  for _, prefix in ipairs({ 'a~hook', 'a~caller' }) do
    -- The character 0 follows the slash. See parent_record.lua for the letter a.
    if #child_members(id, prefix .. '/', prefix .. '0', 1) > 0 then return true end
  end
--@end
  return false
end

-- Removes a job that is not running, whatever its state. For a corrupt job, everything stored under its id is deleted.
-- A later claim drops any entry that still refers to it.
local function remove_job(id, def, run_text)
  local header = def and parse_header(def)
  if not header then
    -- Without a definition, only the sets keyed by id can be cleaned. `aside` is the secondary index of waiting jobs.
    for _, set in ipairs({ aside, deadlines, leases }) do
      redis.call('ZREM', set, id)
    end
  elseif not (run_text and string.find(run_text, '^[CKD]')) then
    -- The job is not completed (C), cancelled (K) or dead-lettered (D), so it is still waiting.
    unplace(id, header, run_text and parse_run(run_text))
  end
  remove_finished({ id })
end
