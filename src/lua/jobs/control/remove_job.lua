--@include jobs/waiting/unplace_job
--@include jobs/ack/finish
-- Removes a job that is not running, whatever its state. For a corrupt job, everything stored under its id is deleted.
-- A later claim drops any entry that still refers to it.
local function is_running(text)
  -- A `run` record starts with its state: R is running, and X is running with a cancellation request.
  return text and string.find(text, '^[RX]') ~= nil
end

local function remove_job(id, def, text)
  local header = def and parse_header(def)
  if not header then
    -- Without a definition, only the sets keyed by id can be cleaned. `aside` is the secondary index of waiting jobs.
    for _, set in ipairs({ aside, deadlines, leases }) do redis.call('ZREM', set, id) end
  elseif not (text and string.find(text, '^[CKD]')) then
    -- The job is not completed (C), cancelled (K) or dead-lettered (D), so it is still waiting.
    unplace(id, header, text and parse_run(text))
  end
  remove_finished({ id })
end
